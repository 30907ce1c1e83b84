/* global SpaceTime */
/* The page around the diagram: which messages it shows, what one means, and the steps of the run. */
(() => {
  'use strict';

  const GROUPS = {election: 'Ballots (1a, 1b, 1c)', vote: 'Votes (2a, 2b)', decision: 'Decisions',
    command: 'Commands', members: 'Members', other: 'Other'};
  const INSTANCES = 4;

  const byId = id => document.getElementById(id);
  const escape = SpaceTime.escape;
  const data = JSON.parse(byId('data').textContent);
  const run = SpaceTime.model(data);
  const present = Object.keys(GROUPS).filter(group => run.messages.some(
    each => each.type.group === group && each.from !== each.to));
  const shown = new Set(present.filter(group => group !== 'other'));
  let drawn;
  let steps = [];
  let current = -1;

  const describe = () => {
    const name = data.title || data.run.variant + ', seed ' + data.run.seed;
    document.title = name;
    byId('title').textContent = name;
    byId('about').textContent = data.run.nodes.length + ' nodes, '
      + SpaceTime.time(data.from) + ' to ' + SpaceTime.time(data.to) + ' of a simulated run';
    const violation = data.events.find(event => event.kind === 'violation');
    if (violation) {
      byId('violation').hidden = false;
      byId('violation').innerHTML = `<strong>${escape(violation.property)} is violated.</strong> `
        + `${escape(violation.first)}; but ${escape(violation.second)}.`;
    }
    const key = run.ballots.map(ballot =>
      `<span class="${SpaceTime.colourOf(run, ballot)}"><i></i>ballot ${escape(ballot)}</span>`);
    key.push('<span class="mark chosen"><i class="sign">★</i>chosen</span>',
      '<span class="mark decided"><i class="sign">✓</i>known to be decided</span>',
      '<span><i class="disk"></i>writes to disk</span>');
    byId('ballots').innerHTML = key.join('');
    byId('groups').innerHTML = present.map(group => `<label><input type="checkbox" value="${group}"`
      + `${shown.has(group) ? ' checked' : ''}>${GROUPS[group]}</label>`).join('');
  };

  const draw = () => {
    const width = Math.max(300, Math.floor(byId('run').clientWidth));
    drawn = SpaceTime.draw(run, {width: width, groups: Array.from(shown)});
    const set = (svg, height, content) => {
      svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
      svg.setAttribute('height', height);
      svg.innerHTML = content;
    };
    set(byId('head'), drawn.headHeight, drawn.head);
    set(byId('body'), drawn.height, drawn.body + '<line id="cursor" visibility="hidden"/>');
    const at = current < 0 ? -1 : steps[current].index;
    steps = findSteps();
    current = at < 0 ? -1 : Math.max(0, steps.findIndex(step => step.index >= at));
    show(false);
  };

  /** One step for each message that is handled, and for each node that starts or stops. */
  const findSteps = () => {
    const found = [];
    run.messages.filter(each => shown.has(each.type.group)).forEach(message => {
      if (message.from === message.to) {
        found.push({index: message.sentIndex, message: message});
      }
      message.arrivals.forEach(arrival => found.push(
        {index: arrival.index, message: message, lost: arrival.lost}));
    });
    data.events.forEach((event, index) => {
      if (event.kind === 'crash' || event.kind === 'start' && event.startCount > 1
          || event.kind === 'violation') {
        found.push({index: index, event: event});
      }
    });
    found.sort((a, b) => a.index - b.index);
    found.forEach((step, i) => {
      step.until = i + 1 < found.length ? found[i + 1].index - 1 : data.events.length - 1;
    });
    return found;
  };

  /** What every acceptor holds after the event with that index. */
  const stateAt = index => {
    const state = {nodes: new Map(), chosen: new Map(), leader: null};
    const fresh = () => ({up: true, promised: '', phase1c: '', votes: new Map(), copies: new Map()});
    const node = name => {
      if (!state.nodes.has(name)) {
        state.nodes.set(name, fresh());
      }
      return state.nodes.get(name);
    };
    const add = event => {
      if (event.kind === 'start') {
        state.nodes.set(event.node, fresh());
      } else if (event.kind === 'crash') {
        node(event.node).up = false;
      } else if (event.kind === 'acceptor') {
        const acceptor = node(event.node);
        acceptor.promised = event.promised || acceptor.promised;
        acceptor.phase1c = event.phase1c || acceptor.phase1c;
        event.votes.forEach(vote => acceptor.votes.set(vote.instance, vote));
      } else if (event.kind === 'copy') {
        node(event.node).copies.set(event.register, event);
      } else if (event.kind === 'chosen' && !state.chosen.has(event.instance)) {
        state.chosen.set(event.instance, event);
      } else if (event.kind === 'leader') {
        state.leader = event;
      }
    };
    data.before.forEach(add);
    data.events.slice(0, index + 1).forEach(add);
    return state;
  };

  const value = text => escape(run.values.get(text) || text);

  /** The instances that matter for a step: its own, or the last ones. */
  const instances = (state, step) => {
    const known = new Set(state.chosen.keys());
    state.nodes.forEach(node => node.votes.forEach((vote, instance) => known.add(instance)));
    const sorted = Array.from(known).sort((a, b) => a - b);
    const content = step.message && step.message.type.group !== 'election'
      ? step.message.content : {};
    const last = content.last === undefined ? sorted.length
      : sorted.filter(instance => instance <= content.last).length;
    const end = Math.min(sorted.length, Math.max(last, INSTANCES));
    return sorted.slice(Math.max(0, end - INSTANCES), end);
  };

  /** What can still be chosen at an instance, according to the 1c of the newest leader. */
  const verdict = (state, instance) => {
    const chosen = state.chosen.get(instance);
    if (chosen) {
      return `<span class="chosen">★ ${value(chosen.value)}</span>`;
    }
    const leader = state.leader;
    const window = leader ? leader.safe[instance - leader.first] : undefined;
    return !leader ? '' : window ? 'safe: only ' + value(window) : 'safe: any';
  };

  const table = (before, after, step) => {
    const names = drawn.nodes.filter(name => after.nodes.has(name)
      && (after.nodes.get(name).promised || after.nodes.get(name).copies.size > 0));
    if (names.length === 0) {
      return '';
    }
    const row = (title, cell, end) => {
      const cells = names.map(name => {
        const now = cell(after.nodes.get(name));
        const old = before.nodes.has(name) ? cell(before.nodes.get(name)) : '';
        const down = after.nodes.get(name).up ? '' : ' down';
        return `<td class="${now === old ? '' : 'new'}${down}">${now || '–'}</td>`;
      });
      return `<tr><th scope="row">${title}</th>${cells.join('')}<td>${end}</td></tr>`;
    };
    const head = '<tr><th></th>' + names.map(name => `<th scope="col">${escape(name)}</th>`).join('')
      + '<th></th></tr>';
    const coloured = ballot => !ballot ? ''
      : `<span class="vote ${SpaceTime.colourOf(run, ballot)}">${escape(ballot)}</span>`;
    const votes = instances(after, step).map(instance => row('vote ' + instance, acceptor => {
      const vote = acceptor.votes.get(instance);
      return !vote ? '' : `<span class="vote ${SpaceTime.colourOf(run, vote.ballot)}"`
        + ` title="in ballot ${escape(vote.ballot)}: ${escape(vote.value)}">`
        + `${value(vote.value)}</span>`;
    }, verdict(after, instance)));
    const registers = Array.from(new Set([].concat.apply([], names.map(
      name => Array.from(after.nodes.get(name).copies.keys()))))).sort().slice(0, 2 * INSTANCES);
    if (registers.length > 0) {
      return `<table><thead>${head}</thead><tbody>` + registers.map(register =>
        row(escape(register), replica => {
          const copy = replica.copies.get(register);
          return copy ? `<span title="${escape(copy.value)}">${escape(copy.tag)}</span>` : '';
        }, '')).join('') + '</tbody><caption>The tag of the copy that each replica has.</caption>'
        + '</table>';
    }
    return `<table><thead>${head}</thead><tbody>`
      + row('promise', acceptor => coloured(acceptor.promised), '')
      + row('1c', acceptor => coloured(acceptor.phase1c), '')
      + votes.join('') + '</tbody><caption>Letters are values, coloured like the ballot of the vote.'
      + ' ★ is chosen; safe is what the newest 1c allows.</caption></table>';
  };

  const sentence = step => {
    if (step.event) {
      return step.event.kind === 'violation' ? `<b>${escape(step.event.property)}</b> is violated: `
        + `${escape(step.event.first)}; but ${escape(step.event.second)}.`
        : `<b>${escape(step.event.node)}</b> ${step.event.kind === 'crash' ? 'crashes'
          : 'starts again, and reads its disk'}.`;
    }
    const message = step.message;
    const to = message.from === message.to ? 'itself' : message.to;
    const about = SpaceTime.instances(message.content);
    const detail = [message.content.ballot ? 'ballot ' + message.content.ballot : '',
      about && message.type.group !== 'election' ? 'instance ' + about : ''].filter(Boolean);
    return `<b>${escape(message.type.label)}</b> from <b>${escape(message.from)}</b> to `
      + `<b>${escape(to)}</b>${step.lost ? ' is lost (' + escape(step.lost) + ')' : ''}: `
      + `${escape(message.from)} ${escape(message.type.says || 'sends ' + message.content.type)}.`
      + `<small>${escape(detail.join(', '))}</small>`;
  };

  const RECORDS = {Promised: 'promise', Voted: 'vote', StoredPhase1c: '1c', RegisterCopy: 'copy'};

  /** What happens before the next step. */
  const consequences = step => {
    const found = data.events.slice(step.index, step.until + 1).map(event => {
      switch (event.kind) {
        case 'forced':
          return RECORDS[event.content.type]
            ? `${event.node} has its ${RECORDS[event.content.type]} on disk` : '';
        case 'leader': return `${event.node} leads with ballot ${event.ballot}`;
        case 'chosen': return `instance ${event.instance}: a write quorum has voted for `
          + `${run.values.get(event.value)}, which is chosen`;
        case 'decided': return `${event.node} knows that instance ${event.upTo} is decided`;
        default: return '';
      }
    }).filter(Boolean);
    return found.length === 0 ? ''
      : '<ul>' + Array.from(new Set(found)).slice(0, 6).map(each => `<li>${escape(each)}</li>`)
        .join('') + '</ul>';
  };

  const code = step => {
    const message = step.message;
    const refuses = message && data.events.slice(step.index, step.until + 1).some(
      event => event.kind === 'sent' && event.node === message.to && event.peer === message.from
        && event.content.type === 'Nack');
    const type = message ? message.content.type : '';
    const disk = message && (run.passive.has(message.from) || run.passive.has(message.to));
    const figure = !step.lost && (disk && data.figures[type + ' disk']
      || refuses && data.figures[type + ' refused'] || data.figures[type]);
    const line = each => `<i>${escape(each.number)}</i>${escape(each.text)}`;
    return !figure ? '' : escape(figure.title) + '<pre>' + figure.code.map(
      each => each.marked ? `<mark>${line(each)}</mark>` : line(each)).join('\n') + '</pre>';
  };

  const CHANGES = {lose: () => 'Lose it', delay: () => 'Delay it', repeat: () => 'Repeat it',
    crash: message => message.to + ' crashes instead'};

  /** Buttons for a message between nodes, if a server can run the simulation again. */
  const offerChanges = step => {
    const box = byId('change');
    const message = data.changes && step ? step.message : null;
    box.hidden = !message || message.from === message.to || message.sentIndex < 0
      || [message.from, message.to].some(node => !data.run.nodes.includes(node));
    if (!box.hidden) {
      const changed = data.changes.find(each => parseInt(each, 10) === message.id);
      box.innerHTML = changed ? '<button value="">Undo this change</button>'
        : Object.keys(CHANGES).map(kind =>
          `<button value="${kind}">${escape(CHANGES[kind](message))}</button>`).join('');
    }
  };

  /** Later changes are dropped, because the run is another one from here on. */
  const change = kind => {
    const id = steps[current].message.id;
    const address = new URL(location);
    const earlier = data.changes.filter(each => parseInt(each, 10) < id);
    address.searchParams.set('change', earlier.concat(kind ? id + '.' + kind : []).join());
    address.searchParams.set('from', data.from / 1e6); // the page begins with the same message
    address.hash = id;
    location.assign(address);
  };

  const offerWayBack = () => {
    const back = document.createElement('a');
    back.href = '/';
    back.textContent = 'Back to the playground';
    byId('about').append('. You can lose, delay or repeat each message; then the nodes go on from'
      + ' there. ', back);
  };

  /** Shows the present step, or the whole run. */
  const show = scroll => {
    const step = current < 0 ? null : steps[current];
    byId('count').textContent = (step ? `step ${current + 1} of ` : '') + steps.length
      + (step ? '' : ' steps');
    byId('first').disabled = byId('back').disabled = byId('all').disabled = !step;
    byId('next').disabled = current === steps.length - 1;
    byId('now').innerHTML = step ? `<small>${SpaceTime.time(data.events[step.index].at)}</small>`
      + sentence(step) + consequences(step) : 'Follow the run message by message: press → or click on a message.';
    byId('state').innerHTML = step
      ? table(stateAt(step.index - 1), stateAt(step.until), step) : '';
    byId('figure').innerHTML = step ? code(step) : '';
    offerChanges(step);
    byId('body').querySelectorAll('[data-from]').forEach(each => {
      const message = each.dataset.message;
      each.classList.toggle('later', step !== null && Number(each.dataset.from) > step.until);
      each.classList.toggle('at', step !== null && message !== undefined
        && drawn.messages[message] === step.message);
    });
    const cursor = byId('cursor');
    cursor.setAttribute('visibility', step ? 'visible' : 'hidden');
    if (step) {
      const y = drawn.place(data.events[step.index].at);
      const ends = {x1: 0, x2: byId('run').clientWidth, y1: y, y2: y};
      Object.keys(ends).forEach(name => cursor.setAttribute(name, ends[name]));
      if (scroll) {
        follow(y);
      }
    }
  };

  /** Scrolls only if the step is not in the middle part of the free area. */
  const follow = y => {
    const top = byId('body').getBoundingClientRect().top;
    const panel = byId('steps').getBoundingClientRect();
    const free = panel.left > 100 ? window.innerHeight : panel.top;
    if (top + y < 90 || top + y > free - 60) {
      window.scrollBy({top: top + y - free * 0.45, behavior: 'instant'});
    }
  };

  const go = to => {
    current = Math.max(-1, Math.min(steps.length - 1, to));
    show(true);
  };

  const tip = (event, message) => {
    const box = byId('tip');
    box.hidden = !message;
    if (!message) {
      return;
    }
    const arrival = message.arrivals[0];
    const text = message.content.text;
    box.innerHTML = escape(SpaceTime.describe(message)) + '<small>sent at '
      + SpaceTime.time(message.sent) + (arrival && !arrival.lost
        ? ', arrives after ' + SpaceTime.time(arrival.at - message.sent) : '') + '</small><small>'
      + escape(text.length > 300 ? text.slice(0, 300) + '…' : text) + '</small>';
    const left = Math.min(event.clientX + 14, window.innerWidth - box.offsetWidth - 8);
    const below = event.clientY + 16 + box.offsetHeight < window.innerHeight;
    box.style.left = Math.max(8, left) + 'px';
    box.style.top = (below ? event.clientY + 16 : event.clientY - box.offsetHeight - 10) + 'px';
  };

  const messageAt = event => {
    const group = event.target.closest('[data-message]');
    return group ? drawn.messages[group.dataset.message] : null;
  };

  byId('groups').addEventListener('change', event => {
    shown[event.target.checked ? 'add' : 'delete'](event.target.value);
    draw();
  });
  byId('body').addEventListener('pointermove', event =>
    tip(event, event.pointerType === 'mouse' ? messageAt(event) : null));
  byId('body').addEventListener('pointerleave', event => tip(event, null));
  byId('body').addEventListener('click', event => {
    const message = messageAt(event);
    const step = message ? steps.findIndex(each => each.message === message) : -1;
    if (step >= 0) {
      go(step);
    }
  });
  byId('change').addEventListener('click', event => {
    if (event.target.closest('button')) {
      change(event.target.closest('button').value);
    }
  });
  byId('first').addEventListener('click', () => go(0));
  byId('back').addEventListener('click', () => go(current - 1));
  byId('next').addEventListener('click', () => go(current + 1));
  byId('all').addEventListener('click', () => go(-1));
  const keys = {ArrowRight: () => go(current + 1), ArrowLeft: () => go(current - 1),
    Home: () => go(0), End: () => go(steps.length - 1), Escape: () => go(-1)};
  document.addEventListener('keydown', event => {
    if (keys[event.key] && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      keys[event.key]();
    }
  });
  let width = window.innerWidth;
  window.addEventListener('resize', () => {
    if (window.innerWidth !== width) { // on phones the height changes while scrolling
      width = window.innerWidth;
      draw();
    }
  });

  describe();
  draw();
  if (data.changes) {
    offerWayBack();
    go(steps.findIndex(step => step.message && step.message.id === Number(location.hash.slice(1))));
  }
})();
