/* exported SpaceTime */
/*
 * Draws the events of a run as an SVG text. It uses no browser, because the command line draws .svg
 * files with the same code. docs/formats.md describes the events.
 */
const SpaceTime = (() => {
  'use strict';

  const MILLI = 1e6;
  const BALLOT_COLOURS = 6;
  const LINE = {near: 7, far: 44, pause: 8 * MILLI};
  const LETTER = 6.1;
  const RECORDS = {Promised: 'its promise', Voted: 'its vote', StoredPhase1c: 'the 1c',
    Checkpoint: 'a checkpoint', RegisterCopy: 'its copy', Learned: 'decisions'};

  const escape = text => String(text).replace(/&/g, '&amp;').replace(/</g, '&lt;')
    .replace(/>/g, '&gt;').replace(/"/g, '&quot;');
  const round = number => Math.round(number * 10) / 10;
  const instances = content => content.first === undefined ? ''
    : content.last > content.first ? content.first + '–' + content.last : String(content.first);

  /** Time as text, with as many digits as matter. */
  const time = nanos => {
    const millis = nanos / MILLI;
    return millis >= 10000 ? round(millis / 1000) + ' s'
      : (millis >= 100 ? Math.round(millis) : round(millis)) + ' ms';
  };

  /** Finds out which message each arrival belongs to, and what each event shows. */
  const model = data => {
    const messages = new Map();
    const result = {
      data: data, messages: [], marks: [], rows: [], syncs: [], upDowns: [], leaders: [],
      ballots: [], values: new Map(), passive: new Set(), end: data.to};
    const colour = ballot => {
      if (ballot && result.ballots.indexOf(ballot) < 0) {
        result.ballots.push(ballot);
      }
    };
    const type = content => data.types[content.type] || {label: content.type, group: 'other'};
    const nodes = new Set(data.run.nodes);
    const writing = new Map();
    const eras = new Map();
    const decided = new Map();
    const chosen = new Set();
    let sender = '';

    data.before.forEach(event => {
      if (event.kind === 'active') {
        eras.set(event.node, event.era);
      } else if (event.kind === 'leader') {
        colour(event.ballot);
        result.leaders.push({node: event.node, ballot: event.ballot, at: data.from, index: -1});
      }
    });
    const message = (event, index, from, to) => {
      const known = {
        id: event.id, from: from, to: to, sent: event.at, sentIndex: index, arrivals: [],
        content: event.content, type: type(event.content)};
      messages.set(event.id, known);
      result.messages.push(known);
      return known;
    };
    const read = (event, index) => {
      const mark = (kind, text, more) => result.marks.push(Object.assign(
        {node: event.node, at: event.at, index: index, kind: kind, text: text}, more || {}));
      // One mark for all instances that are chosen or decided at the same moment.
      const reached = (kind, name, first, last) => {
        const known = result.marks.find(each => each.kind === kind && each.node === name
          && event.at - each.at < 2000 && each.last === first - 1);
        const begins = known ? known.first : first;
        const text = begins < last ? begins + '–' + last : String(last);
        if (known) {
          Object.assign(known, {last: last, text: text});
        } else {
          mark(kind, text, {node: name, first: first, last: last});
        }
      };
      const row = (kind, text) => result.rows.push(
        {at: event.at, index: index, kind: kind, text: text});
      switch (event.kind) {
        case 'sent': {
          message(event, index, event.node, event.peer);
          sender = event.node;
          [event.node, event.peer].forEach(node => nodes.has(node) || result.passive.add(node));
          break;
        }
        case 'received':
        case 'lost': {
          const there = event.kind === 'received';
          const known = messages.get(event.id) || Object.assign(
            message(event, index, there ? event.peer : event.node, there ? event.node : event.peer),
            {sent: data.from, sentIndex: -1});
          known.arrivals.push({at: event.at, index: index, lost: event.reason});
          break;
        }
        case 'persisted':
          if (RECORDS[event.content.type]) {
            writing.set(event.node + event.content.type + event.content.text,
              {node: event.node, from: event.at, index: index, content: event.content});
          }
          break;
        case 'forced': {
          const key = event.node + event.content.type + event.content.text;
          const sync = writing.get(key);
          if (sync && event.at > sync.from) {
            result.syncs.push(Object.assign({to: event.at}, sync));
          }
          writing.delete(key);
          break;
        }
        case 'start':
          if (event.startCount > 1) {
            mark('start', 'starts');
          }
          result.upDowns.push({node: event.node, at: event.at, up: true});
          break;
        case 'crash':
          mark('crash', 'crashes');
          result.upDowns.push({node: event.node, at: event.at, up: false});
          break;
        case 'leader':
          result.leaders.push(
            {node: event.node, ballot: event.ballot, at: event.at, index: index});
          mark('leader', 'leads ' + event.ballot, {ballot: event.ballot});
          break;
        case 'active':
          if ((eras.get(event.node) || 0) !== event.era) {
            mark('era', 'era ' + event.era, {more: ': ' + event.members.join(', ')});
          }
          eras.set(event.node, event.era);
          break;
        case 'chosen':
          if (!chosen.has(event.instance)) {
            chosen.add(event.instance);
            reached('chosen', sender, event.instance, event.instance);
          }
          break;
        case 'decided': {
          const before = decided.get(event.node);
          reached('decided', event.node, before ? before + 1 : event.upTo, event.upTo);
          decided.set(event.node, event.upTo);
          break;
        }
        case 'fault':
          row('fault', 'fault ' + event.name);
          break;
        case 'partition':
          row('fault', 'links cut: ' + event.cut.map(link => link.replace('>', ' → ')).join(', '));
          break;
        case 'heal':
          row('heal', event.all ? 'all faults end' : 'all links work again');
          break;
        case 'violation':
          row('violation', event.property + ' is violated');
          break;
        default:
      }
    };
    data.events.forEach(read);
    arriveAtPassive(result);
    result.messages.forEach(each => {
      if (each.type.group !== 'other') {
        colour(each.content.ballot);
      }
    });
    nameValues(result);
    return result;
  };

  /** A passive acceptor does not say when a request takes effect: at the latest when it answers. */
  const arriveAtPassive = result => {
    const answers = result.messages.filter(each => result.passive.has(each.from));
    result.messages.filter(each => result.passive.has(each.to)).forEach(request => {
      const answer = answers.find(each => each.from === request.to && each.to === request.from
        && each.sent >= request.sent && each.content.ballot === request.content.ballot);
      if (answer) {
        request.arrivals.push({at: answer.sent, index: answer.sentIndex});
      }
    });
  };

  /** Names values A, B, C, … in the order in which acceptors vote for them. */
  const nameValues = result => {
    const name = text => {
      if (!result.values.has(text)) {
        const number = result.values.size;
        const letter = String.fromCharCode(65 + number % 26);
        result.values.set(text, text.startsWith('SKIP') ? 'no-op'
          : text.startsWith('RECONFIGURE') ? 'members'
            : letter + (number < 26 ? '' : Math.floor(number / 26)));
      }
    };
    result.data.before.concat(result.data.events).forEach(event => {
      if (event.kind === 'acceptor') {
        event.votes.forEach(vote => name(vote.value));
      } else if (event.kind === 'leader') {
        event.safe.forEach(name);
      } else if (event.kind === 'chosen') {
        name(event.value);
      }
    });
  };

  const colourOf = (of, ballot) => ballot && of.ballots.indexOf(ballot) >= 0
    ? 'b' + of.ballots.indexOf(ballot) % BALLOT_COLOURS : 'none';

  /** The messages that are drawn: not those of a node to itself. */
  const visible = (of, groups) => of.messages.filter(
    each => each.from !== each.to && groups.indexOf(each.type.group) >= 0);

  /**
   * One column for each node, the passive acceptors at the end. Of many nodes, those that have
   * nothing to show are left out.
   */
  const columns = (of, messages) => {
    const used = new Set();
    messages.forEach(each => {
      used.add(each.from);
      used.add(each.to);
    });
    of.marks.forEach(each => each.kind === 'decided' || used.add(each.node));
    const few = of.data.run.nodes.length <= 5;
    return of.data.run.nodes.filter(node => few || used.has(node))
      .concat(Array.from(of.passive).filter(node => used.has(node)).sort());
  };

  /**
   * Places moments from top to bottom. Moments that are close together get room for their labels,
   * and long pauses are short.
   */
  const axis = (moments, rows) => {
    const sorted = Array.from(new Set(moments)).sort((a, b) => a - b);
    const places = new Map();
    const pauses = [];
    let y = 18;
    let before = sorted[0];
    sorted.forEach(at => {
      const gap = at - before;
      if (gap > 2000) {
        y += Math.max(LINE.near, Math.min(LINE.far, 12 * Math.log2(1 + gap / (0.1 * MILLI))));
      }
      if (gap > LINE.pause) {
        pauses.push({y: y - LINE.far / 2 + 6, text: time(gap) + ' later'});
        y += 14;
      }
      before = at;
      const here = rows.filter(row => row.at === at);
      here.forEach(row => {
        row.y = y + 8;
        y += 22;
      });
      places.set(at, y);
    });
    return {at: moment => places.get(moment), moments: sorted, pauses: pauses, end: y + 22};
  };

  /** A text in the middle of a place, on a background that hides the lines behind it. */
  const label = (x, y, text) => {
    const width = text.length * LETTER + 4;
    return `<rect class="paper" x="${round(x - width / 2)}" y="${round(y - 6)}"`
      + ` width="${round(width)}" height="12" rx="3"/>`
      + `<text x="${round(x)}" y="${round(y + 3.5)}">${escape(text)}</text>`;
  };

  /** Refuses labels that would cover others. */
  const labels = width => {
    const taken = new Map();
    const cells = (box, use) => {
      for (let cell = Math.floor(box.top / 40); cell <= Math.floor(box.bottom / 40); cell++) {
        if (use(taken.get(cell) || [], cell)) {
          return true;
        }
      }
      return false;
    };
    const meets = (a, b) => a.left < b.right && b.left < a.right
      && a.top < b.bottom && b.top < a.bottom;
    return {
      place: (x, y, text) => {
        const half = text.length * LETTER / 2 + 2;
        const box = {left: x - half, right: x + half, top: y - 6, bottom: y + 6};
        if (box.left < 0 || box.right > width
            || cells(box, others => others.some(other => meets(box, other)))) {
          return false;
        }
        cells(box, (others, cell) => {
          taken.set(cell, others.concat([box]));
          return false;
        });
        return true;
      }};
  };

  const span = messages => [].concat.apply([], messages.map(
    each => [each.sent].concat(each.arrivals.map(arrival => arrival.at))));

  /**
   * Draws the diagram.
   *
   * @param of what model() has returned
   * @param options width in pixels; groups of messages to show; titles: explain on hover without
   *     any script
   * @return the SVG of the nodes' names (head) and of the diagram (body) without their outer
   *     elements, their heights, and the place of each event on the time axis
   */
  const draw = (of, options) => {
    const width = options.width;
    const narrow = width < 560;
    const messages = visible(of, options.groups);
    const nodes = columns(of, messages);
    const left = narrow ? 50 : 70;
    const edge = narrow ? 32 : 58;
    const step = nodes.length > 1 ? (width - left - 2 * edge) / (nodes.length - 1) : 0;
    const x = node => left + edge + nodes.indexOf(node) * step;
    const marks = of.marks.filter(each => nodes.indexOf(each.node) >= 0);
    const rows = of.rows.map(row => Object.assign({}, row));
    const moments = span(messages).concat(marks.map(each => each.at), rows.map(each => each.at));
    const scale = axis(moments, rows);
    const near = at => {
      const found = scale.at(at);
      if (found !== undefined) {
        return found;
      }
      const later = scale.moments.find(moment => moment >= at);
      return later === undefined ? scale.end : scale.at(later);
    };
    const written = labels(width);
    const title = text => options.titles ? '<title>' + escape(text) + '</title>' : '';
    const known = index => options.titles ? '' : ` data-from="${index}"`;
    const out = [];

    drawTime(out, scale, left, width, rows);
    drawNodes(out, of, nodes, x, near, scale);
    of.syncs.filter(each => nodes.indexOf(each.node) >= 0).forEach(sync => {
      const top = near(sync.from);
      const height = Math.max(4, near(sync.to) - top);
      out.push(`<rect class="sync"${known(sync.index)} x="${round(x(sync.node) - 8)}"`
        + ` y="${round(top)}" width="3.5" height="${round(height)}" rx="1.7">`
        + title(sync.node + ' writes ' + RECORDS[sync.content.type] + ' to disk') + '</rect>');
    });
    const badges = marks.map(mark => badge(
      mark, x(mark.node), near(mark.at), nodes[0] === mark.node, written, of, title, known));
    const captions = [];
    messages.forEach((each, number) => out.push(
      arrow(of, each, number, x, near, written, options.titles, step, scale.end, captions)));
    captions.concat(badges).forEach(each => out.push(each));
    rows.forEach(row => out.push(`<g class="row ${row.kind}"${known(row.index)}>`
      + `<line x1="${left}" x2="${width}" y1="${round(row.y)}" y2="${round(row.y)}"/>`
      + label.apply(null, rowLabel(row, left, width)) + '</g>'));

    return {
      head: nodes.map(node => name(node, x(node), of, narrow)).join(''), headHeight: 40,
      body: out.join('\n'), height: Math.ceil(scale.end), place: near, messages: messages,
      nodes: nodes};
  };

  const rowLabel = (row, left, width) => {
    const text = ' ' + cut(row.text, Math.floor((width - left) / LETTER) - 6) + ' ';
    return [left + 10 + text.length * LETTER / 2, row.y, text];
  };

  const cut = (text, length) => text.length > length ? text.slice(0, length - 1) + '…' : text;

  const name = (node, at, of, narrow) => {
    const half = narrow ? 17 : 24;
    const passive = of.passive.has(node);
    return `<g class="name${passive ? ' passive' : ''}"><rect x="${round(at - half)}" y="8"`
      + ` width="${2 * half}" height="24" rx="${passive ? 4 : 12}"/>`
      + `<text x="${round(at)}" y="24.5">${escape(node)}</text></g>`;
  };

  const drawTime = (out, scale, left, width, rows) => {
    let last = -100;
    scale.moments.forEach(at => {
      const y = scale.at(at);
      if (y - last >= 46 && !rows.some(row => Math.abs(row.y - y) < 12)) {
        last = y;
        out.push(`<line class="grid" x1="${left - 6}" x2="${width}" y1="${round(y)}"`
          + ` y2="${round(y)}"/><text class="time" x="${left - 10}" y="${round(y + 3.5)}">`
          + time(at) + '</text>');
      }
    });
    scale.pauses.forEach(pause => out.push(
      `<text class="pause" x="${left - 10}" y="${round(pause.y)}">⋮</text>`));
  };

  /** The line of each node, dotted while it is down, and wide while it leads. */
  const drawNodes = (out, of, nodes, x, near, scale) => {
    nodes.forEach(node => {
      const upDowns = of.upDowns.filter(each => each.node === node);
      let up = upDowns.length > 0 ? !upDowns[0].up || upDowns[0].at <= of.data.from
        : !of.data.before.some(each => each.kind === 'crash' && each.node === node);
      let from = 0;
      const line = to => {
        if (to > from) {
          out.push(`<line class="life${up ? '' : ' down'}" x1="${round(x(node))}"`
            + ` x2="${round(x(node))}" y1="${round(from)}" y2="${round(to)}"/>`);
        }
        from = to;
      };
      upDowns.forEach(change => {
        if (change.up !== up) {
          line(near(change.at));
          up = change.up;
        }
      });
      line(scale.end);
    });
    of.leaders.forEach((leader, number) => {
      if (nodes.indexOf(leader.node) < 0) {
        return;
      }
      const ends = of.leaders.slice(number + 1).map(each => each.at)
        .concat(of.upDowns.filter(each => each.node === leader.node && !each.up
          && each.at > leader.at).map(each => each.at));
      const top = leader.index < 0 ? 0 : near(leader.at);
      const bottom = ends.length > 0 ? near(Math.min.apply(null, ends)) : scale.end;
      if (bottom > top) {
        out.push(`<rect class="lead ${colourOf(of, leader.ballot)}" x="${round(x(leader.node) - 4)}"`
          + ` y="${round(top)}" width="8" height="${round(bottom - top)}" rx="4"/>`);
      }
    });
  };

  const SIGNS = {crash: '✕ ', start: '▲ ', chosen: '★ ', decided: '✓ ', era: '', leader: ''};
  const MEANINGS = {
    chosen: 'chosen: a write quorum has voted for one value at instance ',
    decided: 'the node knows what is decided at instance '};

  const badge = (mark, x, y, first, written, of, title, known) => {
    const short = SIGNS[mark.kind] + mark.text;
    const important = mark.kind !== 'decided' && mark.kind !== 'chosen';
    // Beside the first node there are no arrows on the left.
    const side = first && !important ? -1 : 1;
    const places = [[side, 0], [side, 12], [side, -12], [-side, 0], [-side, 12], [-side, -12]];
    const middle = (place, text) => x + place[0] * (text.length * LETTER / 2 + 13);
    const find = text => places.find(
      place => written.place(middle(place, text), y + place[1], text));
    const full = mark.more ? find(short + mark.more) : undefined;
    const text = full ? short + mark.more : short;
    const place = full || find(short) || (important ? [1, 0] : null);
    const caption = place === null ? '' : label(middle(place, text), y + place[1], text);
    return `<g class="mark ${mark.kind} ${colourOf(of, mark.ballot)}"${known(mark.index)}>`
      + title((MEANINGS[mark.kind] || mark.node + ' ') + mark.text
        + (mark.more || ''))
      + `<circle cx="${round(x)}" cy="${round(y)}" r="${important ? 4 : 2.6}"/>${caption}</g>`;
  };

  /** The text beside an arrow: the phase, then the instances or, if there are none, the ballot. */
  const caption = (message, room) => {
    const content = message.content;
    const phase = message.type.label;
    const about = message.type.group === 'election' ? content.ballot || '' : instances(content);
    const full = about ? phase + ' ' + about : phase;
    return full.length * LETTER < room ? full : phase;
  };

  const arrow = (of, message, number, x, near, written, titles, step, end, captions) => {
    const x1 = x(message.from);
    const y1 = message.sentIndex < 0 ? Math.max(0, near(message.arrivals[0].at) - 16)
      : near(message.sent);
    const direction = x(message.to) > x1 ? 1 : -1;
    const arrivals = message.arrivals.length > 0 ? message.arrivals : [{pending: true}];
    const lines = arrivals.map(arrival => {
      const y2 = arrival.pending ? Math.min(end, y1 + 16)
        : arrival.lost ? Math.min(near(arrival.at), y1 + LINE.far) : near(arrival.at);
      const stops = arrival.lost || arrival.pending ? 0.6 : 1;
      const x2 = x1 + (x(message.to) - x1) * stops - direction * (stops === 1 ? 5 : 0);
      return line(x1, y1, x2, y1 + (y2 - y1) * stops, arrival, titles);
    });
    const first = arrivals[0];
    const bottom = first.pending ? y1 + 16
      : first.lost ? Math.min(near(first.at), y1 + LINE.far) : near(first.at);
    const request = message.type.label !== '2b' && message.type.label !== '1b';
    const half = Math.min(0.5, Math.abs(step / (x(message.to) - x1)) / 2);
    const text = caption(message, Math.abs(step) - 30);
    const spot = (first.lost || first.pending ? [0.3, 0.2, 0.4] : [0, 0.12, -0.12, 0.22, -0.22]
      .map(shift => (request ? 1 - half : half) + shift * 2 * half))
      .find(part => written.place(
        x1 + (x(message.to) - x1) * part, y1 + (bottom - y1) * part, text));
    const kind = first.lost ? ' lost' : first.pending ? ' pending' : '';
    const group = `<g class="message ${message.type.group}`
      + ` ${colourOf(of, message.content.ballot)}${kind}"`
      + (titles ? '>' : ` data-message="${number}" data-from="${message.sentIndex}">`);
    if (spot !== undefined) {
      captions.push(group
        + label(x1 + (x(message.to) - x1) * spot, y1 + (bottom - y1) * spot, text) + '</g>');
    }
    return group + (titles ? '<title>' + escape(describe(message)) + '</title>' : '')
      + lines.join('') + '</g>';
  };

  const line = (x1, y1, x2, y2, arrival, titles) => {
    const angle = Math.atan2(y2 - y1, x2 - x1);
    const point = (length, turn) => round(x2 - length * Math.cos(angle + turn)) + ','
      + round(y2 - length * Math.sin(angle + turn));
    const head = arrival.pending ? '' : arrival.lost
      ? `<path class="cross" d="M${round(x2 - 3.5)},${round(y2 - 3.5)}l7,7m0,-7l-7,7"/>`
      : `<path class="tip" d="M${round(x2)},${round(y2)}L${point(8, 0.38)}L${point(8, -0.38)}Z"/>`;
    const ends = `x1="${round(x1)}" y1="${round(y1)}" x2="${round(x2)}" y2="${round(y2)}"`;
    return (titles ? '' : `<line class="hit" ${ends}/>`) + `<line class="way" ${ends}/>${head}`;
  };

  /** A message in one sentence. */
  const describe = message => {
    const content = message.content;
    const about = instances(content);
    const what = message.type.says ? message.type.says : 'sends ' + content.type;
    const lost = message.arrivals.length > 0 && message.arrivals[0].lost;
    return message.from + ' → ' + message.to + ', ' + message.type.label + ': '
      + message.from + ' ' + what
      + (content.ballot ? ', ballot ' + content.ballot : '')
      + (about && message.type.group !== 'election' ? ', instance ' + about : '')
      + (lost ? '; the message is lost (' + lost + ')' : '');
  };

  /** A complete SVG file. */
  const svg = (data, options, style) => {
    const of = model(data);
    const drawn = draw(of, Object.assign({titles: true}, options));
    const key = legend(of, options.width);
    const top = drawn.headHeight;
    const height = top + drawn.height + key.height;
    const heading = data.title || data.run.variant + ', seed ' + data.run.seed;
    return `<svg xmlns="http://www.w3.org/2000/svg" class="diagram" role="img"`
      + ` viewBox="0 0 ${options.width} ${height}" width="${options.width}" height="${height}">\n`
      + `<title>${escape(heading)}</title>\n<style>${style}</style>\n`
      + `<rect class="paper" width="100%" height="100%" rx="8"/>\n${drawn.head}\n`
      + `<g transform="translate(0 ${top})">\n${drawn.body}\n</g>\n`
      + `<g transform="translate(0 ${top + drawn.height})">${key.body}</g>\n</svg>\n`;
  };

  /** Explains colours and signs below the diagram, in as many rows as the width needs. */
  const legend = (of, width) => {
    const items = of.ballots.slice(0, 2 * BALLOT_COLOURS).map(ballot => ({
      text: 'ballot ' + ballot, sign: x => `<line class="way" x1="${x}" x2="${x + 16}" y1="0" y2="0"/>`,
      kind: 'message ' + colourOf(of, ballot)}));
    const has = kind => of.marks.some(mark => mark.kind === kind);
    const dot = kind => ({kind: 'mark ' + kind, sign: x =>
      `<text class="sign" x="${x + 8}" y="3.5">${SIGNS[kind].trim()}</text>`});
    if (has('chosen')) {
      items.push(Object.assign(dot('chosen'), {text: 'chosen'}));
    }
    if (has('decided')) {
      items.push(Object.assign(dot('decided'), {text: 'known to be decided'}));
    }
    if (of.syncs.length > 0) {
      items.push({kind: '', text: 'writes to disk', sign: x =>
        `<rect class="sync" x="${x + 6}" y="-6" width="3.5" height="12" rx="1.7"/>`});
    }
    if (of.leaders.length > 0) {
      items.push({kind: '', text: 'leads', sign: x =>
        `<rect class="lead b0" x="${x + 4}" y="-7" width="8" height="14" rx="4"/>`});
    }
    let x = 20;
    let y = 16;
    const body = items.map(item => {
      const size = item.text.length * 6.2 + 40;
      if (x + size > width && x > 20) {
        x = 20;
        y += 20;
      }
      const drawn = `<g class="key ${item.kind}" transform="translate(0 ${y})">${item.sign(x)}`
        + `<text x="${x + 22}" y="3.5">${escape(item.text)}</text></g>`;
      x += size;
      return drawn;
    }).join('');
    return {body: body, height: items.length > 0 ? y + 18 : 8};
  };

  return {model: model, draw: draw, svg: svg, describe: describe, instances: instances,
    colourOf: colourOf, time: time, escape: escape};
})();
