/* global Page */
/* The playground: shows a cluster several times a second, and asks the server to disturb it. */
(() => {
  'use strict';

  const {byId, make, shape, send} = Page;
  const MINUTE = 60000;
  const FLIGHT = 550;
  const PHASES = ['1a', '1b', '1c', '2a', '2b'];
  const INSTANCES = 8;

  /** A number that the user wants to see chosen, as a button of the guide. */
  const WRITE = ['Write a number', 'write', ''];
  /** The steps compare numbers, so no other client may write. */
  const STOP = ['Stop the clients first', 'pace', 'off'];

  const inWords = names => names.length < 2 ? names.join()
    : names.slice(0, -1).join(', ') + ' and ' + names[names.length - 1];
  const works = node => node.runs && !node.cutOff;
  const chosen = state => state.instances.filter(
    column => column.chosen !== null && /^\d/.test(column.chosen));
  const majority = state => Math.floor(state.nodes.length / 2) + 1;
  const first = (state, wanted) => state.nodes.find(wanted) || {id: '?'};
  const leader = state => first(state, node => node.leads && works(node)).id;
  const last = state => (chosen(state).pop() || {chosen: '?'}).chosen;
  const offer = (what, text) => node => node && [text + ' ' + node.id, what, node.id];
  const start = offer('start', 'Start');
  const connect = offer('connect', 'Connect');

  /** Nodes that the user has stopped or cut off must work again before some steps. */
  const repair = state => start(state.nodes.find(node => !node.runs))
    || connect(state.nodes.find(node => node.cutOff));

  /**
   * The steps that show why a chosen number survives the leader. Each has a text for the state in which
   * it begins, and finds the next button; null means that the step is done, and true that the nodes
   * still elect a leader. A result replaces the text at the end.
   */
  const GUIDE = [{
    title: 'Write a number',
    text: begun => `You are the client. The leader, ${leader(begun)}, proposes your number to all nodes. Each node`
      + ' that votes for it first writes it to its disk.',
    next: (state, begun) => repair(state) || (last(state) === last(begun) ? WRITE : null)
  }, {
    title: 'Not every node must answer',
    text: () => 'Cut off a node, so that it does not hear of the next number. Then write that number.',
    next: state => {
      const column = chosen(state).pop();
      const cut = state.nodes.filter(node => !works(node));
      return state.nodes.length - cut.length > majority(state)
        ? offer('cut', 'Cut off')(state.nodes.filter(node => works(node) && !node.leads).pop())
        : column && cut.every(node => !column.entries[node.id]) ? null : WRITE;
    }
  }, {
    title: 'The leader fails',
    text: begun => `The number ${last(begun)} is missing on`
      + ` ${inWords(begun.nodes.filter(node => node.cutOff).map(node => node.id))}. Now crash the leader,`
      + ` ${leader(begun)}, which has it.`,
    next: (state, begun) => {
      const old = first(state, node => node.id === leader(begun));
      return old.runs ? offer('kill', 'Crash')(old) : null;
    }
  }, {
    title: 'Is the number lost?',
    text: begun => `The nodes that still run can choose numbers again when they are connected. But will`
      + ` ${last(begun)} keep its place? What do you expect?`,
    next: state => connect(state.nodes.find(node => node.cutOff))
      || (leader(state) === '?' || !state.takeover.number ? true : null)
  }, {
    title: 'Why it cannot get lost',
    text: begun => {
      const {number, leader: now, voters, asked} = begun.takeover;
      return [`${number} was chosen because a majority had it on disk: ${inWords(voters)}.`,
        `A new leader must first ask a majority what they have voted for: ${now} asked`
          + ` ${inWords(asked.map(id => id === now ? 'itself' : id))}.`,
        `Two majorities always have a node in common, here ${inWords(voters.filter(id => asked.includes(id)))}. So`
          + ' every new leader hears of every chosen number, and must keep it.'];
    },
    next: () => null
  }, {
    title: 'The old leader comes back',
    text: begun => `${first(begun, node => !node.runs).id} still has its votes on disk. Write a number that it`
      + ' misses, and start it again.',
    next: (state, begun) => {
      const stopped = state.nodes.find(node => !node.runs);
      return stopped ? last(state) === last(begun) ? WRITE : start(stopped) : null;
    }
  }, {
    title: 'Can two leaders choose different numbers?',
    text: begun => `Cut off ${leader(begun)} while it proposes a number. It does not notice that the others elect a`
      + ' new leader. Then write another number, and compare the rows.',
    result: 'No, not for the same place. The old leader had only its own vote, so the number of the new leader got'
      + ' that place. The other number is proposed again, for a later place.',
    next: (state, begun) => {
      const old = first(state, node => node.id === leader(begun));
      return old.cutOff ? leader(state) === '?' || last(state) === last(begun) && WRITE || connect(old)
        : last(state) === last(begun) ? [`Cut off ${old.id} while it proposes`, 'isolate', old.id] : null;
    }
  }];

  const guide = {step: 0, begun: null, done: false};
  let latest = null;
  let pressed = false;
  const answers = [];
  const places = new Map();
  const drawn = new Map();
  const still = window.matchMedia('(prefers-reduced-motion: reduce)');

  /** Every node has its own colour. */
  const colour = id => 'n' + (Number(id.replace(/\D/g, '')) - 1) % 6;

  /** Calls a function only if its data has changed, so that focus and clicks are not lost. */
  const onChange = (name, data, draw) => {
    const text = JSON.stringify(data);
    if (drawn.get(name) !== text) {
      drawn.set(name, text);
      draw();
    }
  };

  const condition = node => !node.runs ? 'crashed' : node.cutOff ? 'cut off' : node.leads ? 'leads'
    : node.role === 'passive' ? 'a disk that votes' : node.slowDisk ? 'slow disk'
      : node.role === 'new' ? 'copies the state' : node.role === 'proposer' ? 'ready to lead'
        : node.votes ? 'votes' : 'learns';

  const rateText = rate => rate.toLocaleString('en', {maximumFractionDigits: rate < 10 ? 1 : 0});

  const showHealth = state => {
    const leader = state.nodes.find(node => node.leads && !node.cutOff);
    const waits = state.waitingMillis > 1500;
    const rate = recentRate();
    byId('health').textContent = waits
      ? `Clients have been waiting for ${Math.round(state.waitingMillis / 1000)} s`
      : !leader ? 'No node leads'
        : leader.id + ' leads' + (state.pace === 'OFF' ? '' : ', and the clients get answers');
    byId('health').className = waits ? 'bad' : leader ? 'good' : 'warn';
    byId('rate').textContent = rateText(rate);
    document.querySelectorAll('#controls [aria-pressed]').forEach(button =>
      button.setAttribute('aria-pressed', String(button.value.toUpperCase() === state.pace)));
  };

  const recentRate = () => {
    const last = answers[answers.length - 1];
    const first = answers.find(each => each.at > last.at - 3000);
    return first === last ? 0 : 1000 * (last.count - first.count) / (last.at - first.at);
  };

  const showRates = state => {
    const now = Date.now();
    answers.push({at: now, count: state.answers});
    while (answers[0].at < now - MINUTE) {
      answers.shift();
    }
    const points = answers.slice(4).map((each, i) => ({at: each.at,
      value: 1000 * (each.count - answers[i].count) / Math.max(1, each.at - answers[i].at)}));
    Page.chart(byId('rates'), points, MINUTE, rateText);
  };

  const arrange = nodes => {
    const passive = nodes.filter(node => node.role === 'passive');
    const active = nodes.filter(node => node.role !== 'passive');
    const [middle, radius] = active.length === 3 ? [140, 104] : [122, 84];
    places.clear();
    active.forEach((node, i) => {
      const angle = (2 * i / active.length - 0.5) * Math.PI;
      places.set(node.id, passive.length > 0 ? {x: 460 * (i + 0.5) / active.length, y: 50}
        : {x: 230 + 155 * Math.cos(angle), y: middle + radius * Math.sin(angle)});
    });
    passive.forEach((node, i) => places.set(
      node.id, {x: 460 * (i + 0.5) / passive.length, y: 190}));
  };

  const showPicture = nodes => {
    arrange(nodes);
    const links = [];
    nodes.forEach((from, i) => nodes.slice(i + 1).forEach(to => {
      const a = places.get(from.id);
      const b = places.get(to.id);
      if (from.runs && to.runs && (from.role !== 'passive' || to.role !== 'passive')) {
        links.push(shape('line', {x1: a.x, y1: a.y, x2: b.x, y2: b.y,
          class: from.cutOff || to.cutOff ? 'cut' : ''}));
      }
    }));
    byId('links').replaceChildren(...links);
    byId('nodes').replaceChildren(...nodes.map(node => {
      const at = places.get(node.id);
      const trouble = node.cutOff || node.slowDisk || !node.runs;
      const group = shape('g', {class: [colour(node.id), node.leads && !node.cutOff ? 'leads' : '',
        node.runs ? '' : 'stopped', trouble ? 'trouble' : ''].join(' ')});
      group.append(node.role === 'passive'
        ? shape('rect', {x: at.x - 26, y: at.y - 22, width: 52, height: 44, rx: 6})
        : shape('circle', {cx: at.x, cy: at.y, r: 27}));
      const id = shape('text', {class: 'id', x: at.x, y: at.y + 6});
      id.textContent = node.id;
      const state = shape('text', {class: 'state', x: at.x, y: at.y + 43});
      state.textContent = condition(node);
      group.append(id, state);
      return group;
    }));
  };

  /** Lets one sign fly for all messages of a phase on a link since the last event. */
  const showMessages = state => {
    const leader = state.nodes.find(node => node.leads);
    if (still.matches || document.hidden) {
      return;
    }
    state.messages.filter(each => places.has(each.from) && places.has(each.to)).forEach(each => {
      const answer = each.phase.endsWith('b');
      const from = places.get(each.from);
      const to = places.get(each.to);
      const sign = shape('g', {class: colour((leader || {id: answer ? each.to : each.from}).id)});
      const text = shape('text', {y: 3});
      text.textContent = each.phase;
      sign.append(shape('circle', {r: 9}), text);
      const move = place => ({transform: `translate(${place.x}px, ${place.y}px)`});
      byId('dots').append(sign);
      sign.animate([move(from), move(to)], {duration: FLIGHT, fill: 'both', easing: 'ease-in-out',
        delay: PHASES.indexOf(each.phase) % 3 === 0 || !answer ? 0 : FLIGHT * 0.9})
        .finished.then(() => sign.remove());
    });
  };

  const ACTS = {
    kill: ['Crash', node => node.runs], start: ['Start', node => !node.runs],
    cut: ['Cut off', node => node.runs && !node.cutOff], connect: ['Connect', node => node.cutOff],
    slow: ['Slow disk', node => node.runs && !node.slowDisk],
    fast: ['Fast disk', node => node.runs && node.slowDisk],
    replace: ['Replace', node => node.role !== 'new']};

  const buttons = node => node.role === 'passive' ? [] : Object.entries(ACTS)
    .filter(([, act]) => act[1](node)).map(([what, act]) => {
      const button = make('button', act[0]);
      button.dataset.what = what;
      button.dataset.which = node.id;
      button.setAttribute('aria-label', act[0] + ' ' + node.id);
      return button;
    });

  const showNodes = nodes => {
    const focus = document.activeElement.dataset.which;
    const head = make('div', '', 'node head');
    head.append(make('span', 'chosen'), make('div', '', 'log'), make('span', ''));
    head.children[1].id = 'chosen';
    byId('logs').replaceChildren(head, ...nodes.map(node => {
      const row = make('div', '', 'node ' + colour(node.id) + (node.runs ? '' : ' stopped'));
      const name = make('h3', node.id);
      name.append(make('small', condition(node)));
      const log = make('div', '', 'log');
      log.id = 'log-' + node.id;
      const acts = make('div', '', 'acts');
      acts.append(...buttons(node));
      row.append(name, log, acts);
      return row;
    }));
    const again = focus && document.querySelector(`[data-which="${focus}"]`);
    if (again) {
      again.focus();
    }
  };

  const showLogs = state => {
    const columns = state.instances.slice(-INSTANCES);
    byId('chosen').replaceChildren(...columns.map(column => {
      const cell = make('span', column.chosen === null ? '' : '★', 'chosen');
      cell.title = 'instance ' + column.instance;
      return cell;
    }));
    state.nodes.forEach(node => byId('log-' + node.id).replaceChildren(...columns.map(column => {
      const [value, proposer] = column.entries[node.id] || ['', ''];
      const cell = make('span', value, value === '' ? ''
        : proposer === '' ? 'learned'
          : (/^\d/.test(value) ? 'vote ' : 'vote other ') + colour(proposer));
      cell.title = value === '' ? 'nothing' : value + (proposer ? ', proposed by ' + proposer : '');
      return cell;
    })));
  };

  const showStory = state => {
    byId('latest').textContent = state.busy ? state.busy + '…' : (state.story[0] || {text: ''}).text;
    byId('earlier').replaceChildren(...state.story.slice(state.busy ? 0 : 1).map(
      line => make('li', line.text)));
  };

  const showGuide = state => {
    const step = GUIDE[guide.step];
    byId('guide').hidden = !step || state.variant !== 'multi-paxos';
    if (byId('guide').hidden || guide.step === 0 && guide.begun === null && leader(state) === '?') {
      return;
    }
    if (guide.begun === null || guide.begun.pace !== 'OFF') {
      Object.assign(guide, {begun: state, done: false});
      byId('progress').textContent = `Step ${guide.step + 1} of ${GUIDE.length}`;
      byId('title').textContent = step.title;
      const task = [].concat(step.text(state));
      onChange('task', task, () => byId('task').replaceChildren(...task.map(line => make('p', line))));
    }
    const next = guide.done ? null : state.pace === 'OFF' ? step.next(state, guide.begun) : STOP;
    guide.done = next === null;
    if (guide.done && step.result) {
      onChange('task', step.result, () => byId('task').replaceChildren(make('p', step.result)));
    }
    const [label, what, which] = next === true ? ['The nodes elect a leader…', '', '']
      : next || [guide.step + 1 < GUIDE.length ? 'Next step' : 'End the guide', 'next', ''];
    byId('go').textContent = label;
    Object.assign(byId('go').dataset, {what: what, which: which});
  };

  const nextStep = () => {
    guide.step++;
    guide.begun = null;
  };

  const show = state => {
    onChange('cluster', state.cluster, () => {
      answers.length = 0;
      Object.assign(guide, {step: 0, begun: null});
    });
    showRates(state);
    showHealth(state);
    onChange('nodes', state.nodes, () => {
      showPicture(state.nodes);
      showNodes(state.nodes);
    });
    showMessages(state);
    onChange('logs', [state.nodes, state.instances], () => showLogs(state));
    onChange('story', [state.busy, state.story], () => showStory(state));
    showGuide(state);
    latest = state;
    const shown = state.nodes.find(node => node.leads && node.dashboard)
      || first(state, node => node.dashboard);
    byId('dashboard').textContent = 'Dashboard of ' + shown.id;
    byId('dashboard').href = `http://127.0.0.1:${shown.dashboard}/`;
    byId('steps').href = state.steps;
    onChange('variant', state.variant, () => {
      byId('variant').value = state.variant;
    });
  };

  const act = async (what, which) => {
    byId('error').hidden = true;
    try {
      await send('/do', {what: what, which: which});
    } catch (error) {
      byId('error').textContent = error.message;
      byId('error').hidden = false;
    }
  };

  document.addEventListener('pointerdown', () => {
    pressed = true;
  });
  ['pointerup', 'pointercancel'].forEach(name => document.addEventListener(name, () => setTimeout(() => {
    pressed = false;
  })));
  document.addEventListener('click', event => {
    const button = event.target.closest('button');
    if (button && button.dataset.what === 'next') {
      nextStep();
      showGuide(latest);
    } else if (button && button.dataset.what) {
      act(button.dataset.what, button.dataset.which || '');
    } else if (button && button.hasAttribute('aria-pressed')) {
      act('pace', button.value);
    }
  });
  byId('variants').addEventListener('submit', async event => {
    event.preventDefault();
    byId('open').disabled = true;
    byId('latest').textContent = 'A new cluster starts…';
    await act('variant', byId('variant').value);
    byId('open').disabled = false;
  });

  const begin = async () => {
    const known = await (await fetch('/variants')).json();
    byId('variant').replaceChildren(...known.variants.map(variant => {
      const option = make('option', variant.name);
      option.title = variant.meaning;
      return option;
    }));
    const events = new EventSource('/events');
    // While the mouse is pressed nothing changes: a click on a button that is replaced would be lost.
    events.addEventListener('state', event => pressed || show(JSON.parse(event.data)));
    events.addEventListener('error', () => {
      byId('health').textContent = 'The playground has stopped';
      byId('health').className = 'bad';
    });
  };
  begin();
})();
