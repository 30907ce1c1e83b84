/* global Page, Recent */
/* The dashboard of hosts and groups, as one of the hosts sees them. */
(() => {
  'use strict';

  const PAGE = 25;
  const REFRESH_MILLIS = 2000;
  const ANSWER_MILLIS = 12000;
  const SETTLE_MILLIS = 120;
  const MANY_HOSTS = 15;
  const GRID_HEIGHT = 260;
  const MAX_RINGS = 50;
  /** By the letters of /grid, the worst first. */
  const STATES = {
    u: {name: 'unavailable', kind: 'bad'}, d: {name: 'degraded', kind: 'warn'},
    m: {name: 'moving', kind: 'moving'}, a: {name: 'at work', kind: 'good'},
    r: {name: 'quiescent', kind: 'resting'}};

  const {byId, make} = Page;
  let cells = '';
  let layout = {size: 1, columns: 1};
  let offset = 0;
  let round = 0;
  let refreshTimer = 0;
  let pointTimer = 0;

  const number = value => value.toLocaleString('en');
  const count = (value, one, several) => number(value) + ' ' + (value === 1 ? one : several);

  const get = async (path, parameters) => {
    const response = await fetch(path + '?' + new URLSearchParams(parameters),
      {signal: AbortSignal.timeout(ANSWER_MILLIS)});
    const answer = await response.json();
    if (!response.ok) {
      throw new Error(answer.error);
    }
    return answer;
  };

  const headline = (kind, text, advice) => {
    if (byId('health').textContent !== text) { // else a screen reader would repeat it
      byId('health').textContent = text;
    }
    byId('health').className = kind;
    byId('advice').textContent = advice;
  };

  /** The worst news, and the next step. */
  const verdict = (status, {hosts}) => {
    const unready = hosts.filter(host => host.problem);
    const warned = hosts.find(host => host.warning);
    const down = status.hostsDown > 0 ? count(status.hostsDown, 'host is', 'hosts are') + ' down. ' : '';
    if (status.problem) {
      return ['bad', 'This host is not ready', status.problem];
    } else if (status.unavailable > 0) {
      return ['bad', count(status.unavailable, 'group is', 'groups are') + ' unavailable',
        down + 'A group is unavailable if too few of its replicas run. The table names them.'];
    } else if (status.master === 'unavailable') {
      return ['bad', 'The placement service is unavailable',
        down + 'Healthy groups go on, but nothing can be changed or repaired. Start its hosts.'];
    } else if (unready.length > 0) {
      return ['warn', count(unready.length, 'host is', 'hosts are') + ' not ready',
        down + 'All groups can serve. ' + unready[0].name + ' says: ' + unready[0].problem];
    } else if (status.degraded > 0 || status.master === 'degraded' || down) {
      return ['warn', status.degraded > 0 ? count(status.degraded, 'group lacks', 'groups lack') + ' a replica'
        : down ? down.slice(0, -2) : 'The placement service lacks a replica',
      (status.degraded > 0 ? down : '') + 'All groups can serve. Start a host that is down, or drain it.'];
    } else if (status.warning) {
      return ['warn', 'This host has a warning', status.warning];
    } else if (warned) {
      return ['warn', warned.name + ' has a warning', warned.warning];
    }
    return ['good', status.groups === 0 ? 'No groups yet' : 'All groups are healthy',
      status.groups === 0 ? 'Create some with \'synod groups create\'.'
        : count(status.groups, 'group', 'groups') + ' on ' + count(status.hosts, 'host', 'hosts')
          + (status.moving > 0 ? '; ' + number(status.moving) + ' moving.' : '.')];
  };

  const card = (host, master) => {
    const trouble = host.problem || host.warning;
    const article = make('article', '', !host.ready ? 'bad' : host.draining || trouble ? 'warn' : 'good');
    const title = make('h3', host.name);
    if (master && master.hosts.includes(host.name)) {
      title.append(make('span', master.leader === host.name ? 'placement ★' : 'placement'));
    }
    const duty = !host.draining ? '' : host.copies > 0 ? ', draining' : ', drained';
    article.append(title, make('strong', (host.ready ? 'up' : host.live ? 'not ready' : 'down') + duty),
      make('small', count(host.copies, 'replica', 'replicas') + ', leads ' + number(host.leading)),
      make('small', host.address + (host.zone ? ' in ' + host.zone : ''), 'place'));
    if (trouble) {
      article.title = trouble;
      article.append(make('small', trouble, 'trouble'));
    }
    return article;
  };

  const showHosts = ({hosts, master}) => {
    const worstFirst = [...hosts].sort((a, b) => a.live - b.live || a.ready - b.ready
      || b.draining - a.draining);
    byId('hosts').className = hosts.length > MANY_HOSTS ? 'many' : '';
    byId('hosts').replaceChildren(...worstFirst.map(host => card(host, master)));
    const choice = byId('at');
    const names = hosts.map(host => host.name);
    if (names.join() !== [...choice.options].slice(1).map(option => option.value).join()) {
      const chosen = choice.value;
      choice.replaceChildren(choice.options[0], ...names.map(name => new Option(name, name)));
      choice.value = names.includes(chosen) ? chosen : '';
    }
  };

  /** The legend has the colours of the style sheet, also the dark ones. */
  const showLegend = () => {
    const colours = {};
    const lower = cells.toLowerCase();
    byId('legend').replaceChildren();
    Object.entries(STATES).forEach(([letter, state]) => {
      const entry = make('span', number(lower.split(letter).length - 1) + ' ' + state.name, state.kind);
      byId('legend').append(entry);
      colours[letter] = getComputedStyle(entry, '::before').backgroundColor;
    });
    byId('total').textContent = count(cells.length, 'group', 'groups');
    return colours;
  };

  /** Each group keeps its place. Those that do not match the search are pale. */
  const draw = () => {
    const colours = showLegend();
    const canvas = byId('grid');
    const width = canvas.clientWidth;
    const size = Math.max(3, Math.min(24,
      Math.floor(Math.sqrt(width * GRID_HEIGHT / Math.max(1, cells.length)))));
    const columns = Math.max(1, Math.floor(width / size));
    const height = Math.ceil(cells.length / columns) * size;
    const side = size - (size > 10 ? 2 : 1);
    layout = {size: size, columns: columns};
    canvas.style.height = height + 'px';
    canvas.width = width * devicePixelRatio;
    canvas.height = height * devicePixelRatio;
    const pen = canvas.getContext('2d');
    pen.scale(devicePixelRatio, devicePixelRatio);
    [...cells].forEach((letter, i) => {
      pen.fillStyle = colours[letter.toLowerCase()];
      pen.globalAlpha = letter in STATES ? 0.15 : 1;
      pen.fillRect(i % columns * size, Math.floor(i / columns) * size, side, side);
    });
    // A few tiny red squares would be overlooked.
    const worst = [...cells.matchAll(/U/g)].map(match => match.index);
    pen.globalAlpha = 1;
    pen.strokeStyle = colours.u;
    pen.lineWidth = 2;
    (size > 10 || worst.length > MAX_RINGS ? [] : worst).forEach(i =>
      pen.strokeRect(i % columns * size - 5, Math.floor(i / columns) * size - 5, side + 10, side + 10));
  };

  const stateOf = group => STATES[group.health !== 'healthy' ? group.health[0]
    : group.moving ? 'm' : group.resting ? 'r' : 'a'];

  const copiesOf = group => group.hosts.join(', ')
    + (group.leaving.length > 0 ? ' (leaving ' + group.leaving.join(', ') + ')' : '');

  const showGroups = page => {
    byId('groups').replaceChildren(...page.groups.map(group => {
      const row = make('tr', '');
      row.append(make('td', group.name), make('td', stateOf(group).name, stateOf(group).kind),
        make('td', group.variant), make('td', group.leader || '–'), make('td', copiesOf(group)),
        make('td', group.problems.join('; ')));
      return row;
    }));
    byId('shown').textContent = page.groups.length === 0 ? 'No group matches'
      : number(offset + 1) + ' to ' + number(offset + page.groups.length) + ' of '
        + number(page.matching) + ', problems first';
    byId('previous').disabled = offset === 0;
    byId('next').disabled = offset + PAGE >= page.matching;
  };

  /** A page that nobody sees asks nothing. The answers to an earlier search are dropped. */
  const refresh = async () => {
    const own = ++round;
    const filter = {search: byId('search').value.trim(), ...byId('at').value && {host: byId('at').value}};
    try {
      const [status, hosts, grid, page] = await Promise.all([get('/status'), get('/hosts'),
        get('/grid', filter), get('/groups', {...filter, offset: offset, limit: PAGE})]);
      if (own === round) {
        headline(...verdict(status, hosts));
        showHosts(hosts);
        cells = grid.cells;
        draw();
        showGroups(page);
        byId('host').textContent = 'As the host ' + status.host + ' sees it. Make changes with'
          + ' \'synod hosts\' and \'synod groups\'.';
      }
    } catch (error) {
      if (own === round) {
        headline('bad', 'This host does not answer', error.message + '. Open the dashboard of another host.');
      }
    }
    if (own === round && !document.hidden) {
      refreshIn(REFRESH_MILLIS);
    }
  };

  const refreshIn = millis => {
    clearTimeout(refreshTimer);
    refreshTimer = setTimeout(refresh, millis);
  };

  const turnTo = first => {
    offset = Math.max(0, first);
    round++;
    refreshIn(SETTLE_MILLIS);
  };

  /** The grid has no names, so the host is asked for the one under the pointer. */
  const withGroupAt = (event, then) => {
    const column = Math.floor(event.offsetX / layout.size);
    const index = Math.floor(event.offsetY / layout.size) * layout.columns + column;
    if (column < layout.columns && index < cells.length) {
      get('/groups', {order: 'name', offset: index, limit: 1}).then(page => page.groups.forEach(then),
        error => { byId('pointed').textContent = error.message; });
    }
  };

  /** Compares two samples, and reports what is different. */
  const compare = (before, now) => {
    const note = (text, kind) => Recent.note(now.at, text, kind);
    now.members.filter(name => !before.members.includes(name)).forEach(name => note(name + ' is a host'));
    before.members.filter(name => !now.members.includes(name)).forEach(name => note(name + ' was removed'));
    if (now.leaderChanges > before.leaderChanges) {
      note(count(now.leaderChanges - before.leaderChanges, 'new leader', 'new leaders') + ' in the groups of this host');
    }
    [STATES.d, STATES.u].forEach(({name, kind}) => {
      const groups = now.groups?.[name] ?? 0;
      if (groups !== (before.groups?.[name] ?? 0)) {
        note((groups > 0 ? count(groups, 'group is ', 'groups are ') : 'no group is ') + name, groups > 0 ? kind : '');
      }
    });
  };

  Recent.follow(compare,
    () => Recent.level('unwell', ({groups}) => groups && groups.degraded + groups.unavailable));
  byId('grid').addEventListener('mousemove', event => {
    const place = {offsetX: event.offsetX, offsetY: event.offsetY};
    clearTimeout(pointTimer);
    pointTimer = setTimeout(() => withGroupAt(place, group => {
      byId('pointed').textContent = group.name + ': ' + stateOf(group).name + ', at ' + copiesOf(group);
    }), SETTLE_MILLIS);
  });
  byId('grid').addEventListener('click', event => withGroupAt(event, group => {
    byId('search').value = group.name;
    byId('at').value = '';
    turnTo(0);
  }));
  byId('filter').addEventListener('input', () => turnTo(0));
  byId('filter').addEventListener('submit', event => event.preventDefault());
  byId('previous').addEventListener('click', () => turnTo(offset - PAGE));
  byId('next').addEventListener('click', () => turnTo(offset + PAGE));
  addEventListener('resize', draw);
  document.addEventListener('visibilitychange', () => refreshIn(0));
  refresh();
})();
