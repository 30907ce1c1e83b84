/* global Page, Recent */
/* The dashboard of a cluster, as one of its nodes sees it. */
(() => {
  'use strict';

  const BEHIND = 1000;

  const {byId, make, shape, send} = Page;
  const {samples, place, level, note} = Recent;
  const leaders = [];
  let last = null;
  let known = '';
  let heard = 0;

  const seconds = millis => millis < 120000 ? Math.round(millis / 1000) + ' s'
    : Math.round(millis / 60000) + ' min';

  const address = member => member.address.replace(/^.*:\/\//, '');

  const name = member => member.site ? member.site + '/' + member.id : member.id;

  const lacksVote = member =>
    !member.votes && member.role !== 'proposer' && member.role !== 'learner';

  /** What this node lacks, while the others may go on. */
  const lack = self => !self ? 'is not a member; see another node'
    : lacksVote(self.member) ? 'has no vote; see another node'
      : 'is cut off, or the others are down';

  /**
   * The state of a member in a few words; if it is a problem, also what it is and what to do. A node
   * with a problem of its own cannot judge members that it does not hear.
   */
  const judge = (member, status) => {
    const id = member.id;
    const node = status.node;
    const problem = (kind, state, what, todo) => ({kind: kind, state: state, what: what, todo: todo});
    if (id !== node && !member.heard && member.reserve) {
      return {kind: 'good', state: member.role === 'auxiliary' ? 'in reserve' : 'not known here'};
    } else if (id !== node && !member.heard) {
      const silence = member.silentMillis === null ? 'has never answered'
        : 'silent for ' + seconds(member.silentMillis);
      return status.localProblem ? {kind: 'unknown', state: silence}
        : problem('bad', silence, id + ' does not answer',
          `Start ${id}. If it runs, look at the end of its log and at its network.`);
    } else if (lacksVote(member)) {
      return problem('bad', 'its store has no vote', id + ' has no vote',
        `Replace member ${id} by ${name(member)}@${address(member)}, which gives its store a vote.`);
    } else if (id === node && status.localProblem) {
      return {kind: 'bad', state: 'reaches no quorum'};
    } else if (member.disk === 'full') {
      return problem('bad', 'its disk is full', `the disk of ${id} is full`,
        `Free some space on the disk of ${id}.`);
    } else if (member.disk === 'slow') {
      return problem('warn', 'its disk is slow', `the disk of ${id} is slow`,
        `Look for other programs that use the disk of ${id}`
          + (member.leader ? ', and make another member the leader.' : ', or replace the disk.'));
    } else if (member.lag > BEHIND) {
      return problem('warn', member.lag.toLocaleString('en') + ' instances behind', id + ' is behind',
        `If ${id} does not catch up, compare its disk, processor and network with the others.`);
    }
    return {kind: 'good', state: 'works'};
  };

  const showHealth = (state, members) => {
    const sick = members.map(each => each.verdict).filter(verdict => verdict.what);
    const problem = state.status.problem;
    const self = members.find(each => each.member.id === state.status.node);
    const reserve = !problem && self && self.member.role === 'auxiliary';
    const stopped = problem || !state.status.leader && !reserve;
    const full = 2 * members.filter(each => each.member.disk === 'full').length >= members.length;
    const kind = stopped || full ? 'bad' : sick.length > 0 ? 'warn' : 'good';
    const text = state.status.localProblem ? state.status.node + ' ' + lack(self)
      : stopped ? 'The service makes no progress'
      : reserve ? 'This node is in reserve: see the dashboard of another one'
      : sick.length > 0 ? sick.map(verdict => verdict.what).join(', ')
        + (full ? '; writes are rejected' : '; the service goes on')
        : 'All ' + members.length + ' members work';
    byId('health').textContent = text.replace(/^the /, 'The ');
    byId('health').className = kind;
    const {warning, snapshotProblem} = state.status;
    byId('advice').textContent = [problem, warning,
      warning?.includes(snapshotProblem) ? null : snapshotProblem,
      state.members.change && 'Change of members: ' + state.members.change,
      ...problem ? [] : sick.map(verdict => verdict.todo)].filter(Boolean).join(' ');
    document.title = (kind === 'good' ? '' : '● ') + text;
  };

  const showMembers = members => byId('members').replaceChildren(...members.map(each => {
    const card = make('article', '', each.verdict.kind);
    const title = make('h3', name(each.member));
    if (each.member.leader) {
      title.append(make('span', 'leader'));
    }
    card.append(title, make('strong', each.verdict.state), make('small', address(each.member)));
    if (each.member.role !== 'acceptor') {
      card.append(make('small', each.member.role));
    }
    const {storage, transport, tls, election, release} = each.member;
    if (release) {
      card.append(make('small', `storage ${storage}, election ${election}`),
        make('small', `transport ${transport}, TLS ${tls}`), make('small', 'release ' + release));
    }
    return card;
  }));

  const showSites = sites => byId('sites').replaceChildren(...sites.map(each => {
    const card = make('article', '',
      each.loss === 'continues' ? 'good' : each.loss === 'needs-leader' ? 'warn' : 'bad');
    card.append(make('h3', 'Site ' + each.site), make('small', 'If it is lost now,'),
      make('strong', each.effect));
    return card;
  }));

  const showCharts = () => {
    level('lags', sample => sample.lag);
    const now = samples[samples.length - 1];
    byId('leader').textContent = now.leader ? now.leader + ', ballot ' + now.ballot : 'none';
    const bars = [];
    samples.forEach((sample, i) => {
      const bar = bars[bars.length - 1];
      const end = i + 1 < samples.length ? samples[i + 1].at : sample.at;
      if (bar && bar.leader === sample.leader) {
        bar.end = end;
      } else {
        bars.push({leader: sample.leader, start: sample.at, end: end});
      }
    });
    byId('leaders').replaceChildren(...bars.map(bar => {
      if (bar.leader && !leaders.includes(bar.leader)) {
        leaders.push(bar.leader);
      }
      const colour = bar.leader ? `var(--c${leaders.indexOf(bar.leader) % 6})` : 'var(--bad)';
      const rect = shape('rect', {x: place(bar.start), y: 0, height: 14,
        width: Math.max(1, place(bar.end) - place(bar.start))});
      rect.style.fill = colour;
      rect.append(shape('title', {}));
      rect.firstChild.textContent = bar.leader || 'no leader';
      return rect;
    }));
  };

  /** Compares two samples, and reports what is different. */
  const compare = (before, now) => {
    if (now.leader !== before.leader || now.leader && now.ballot !== before.ballot) {
      note(now.at, now.leader ? `${now.leader} leads with ballot ${now.ballot}` : 'no node leads',
        now.leader ? '' : 'bad');
    }
    if (now.era !== before.era) {
      note(now.at, `era ${now.era} is active: ${now.members.join(', ')}`);
    }
  };

  const show = state => {
    const members = state.members.members.map(
      member => ({member: member, verdict: judge(member, state.status)}));
    showHealth(state, members);
    showMembers(members);
    showSites(state.members.sites);
    showCharts();
    const ids = members.map(each => each.member.id);
    if (ids.join() !== Array.from(byId('id').options).map(each => each.value).join()) {
      byId('id').replaceChildren(...ids.map(id => make('option', id)));
    }
    const sick = members.filter(each => each.verdict.kind === 'bad').map(each => each.member.id);
    if (sick.length > 0 && sick.join() !== known && byId('seat').value === '') {
      byId('id').value = sick[0];
    }
    known = sick.join();
    byId('node').textContent = `As node ${state.status.node} sees it. Era ${state.members.era}, `
      + `quorums ${state.members.quorum}, decided up to `
      + `${state.status.decided.toLocaleString('en')}.`;
    last = state;
  };

  const answer = (...parts) => byId('answer').replaceChildren(...parts);

  const wanted = () => {
    const kind = byId('kind').value;
    const body = {kind: kind, expectedEra: last.members.era};
    if (kind !== 'add') {
      body.id = byId('id').value;
    }
    if (kind !== 'remove') {
      body.seats = [byId('seat').value.trim()];
    }
    return body;
  };

  const strength = (title, part) => make('p', `${title}: ${part.members.map(name)
    .join(', ')}; ${part.tolerates === 1 ? '1 more failure is' : part.tolerates
      + ' more failures are'} tolerated`);

  const plan = async () => {
    const body = wanted();
    const found = await send('/members/plan', body);
    const go = make('button', 'Make this change', 'do');
    go.type = 'button';
    go.disabled = found.refusals.length > 0;
    go.addEventListener('click', () => attempt(() => change(body)));
    answer(strength('Now', found.before), strength('Afterwards', found.after),
      ...found.refusals.map(text => make('p', 'Not possible: ' + text, 'bad')),
      ...found.warnings.map(text => make('p', text, 'warn')), go);
    go.focus();
  };

  const change = async body => {
    answer(make('p', 'The change is under way. The top of the page says what it waits for.'));
    const done = await send('/members', body);
    answer(make('p', `Done in ${done.activeMillis} ms: era ${done.era} is active.`, 'good'),
      ...done.warnings.map(text => make('p', text, 'warn')),
      make('p', done.safeToStop.length > 0
        ? 'You can stop ' + done.safeToStop.join(', ') + ' now.' : ''));
  };

  const transfer = async () => {
    const to = byId('id').value;
    answer(make('p', to + ' becomes the leader…'));
    const done = await send('/leader?to=' + encodeURIComponent(to));
    answer(make('p', done.leader + ' leads.', 'good'));
  };

  const attempt = async action => {
    byId('plan').disabled = true;
    try {
      await action();
    } catch (error) {
      answer(make('p', error.message, 'bad'));
    }
    byId('plan').disabled = false;
  };

  const choose = () => {
    const kind = byId('kind').value;
    byId('old').hidden = kind === 'add';
    byId('new').hidden = kind === 'remove' || kind === 'leader';
    byId('plan').textContent = kind === 'leader' ? 'Make it the leader' : 'Show the plan';
    answer();
  };

  byId('kind').addEventListener('change', choose);
  byId('change').addEventListener('submit', event => {
    event.preventDefault();
    attempt(byId('kind').value === 'leader' ? transfer : plan);
  });

  Recent.follow(compare, state => {
    heard = Date.now();
    show(state);
  });
  setInterval(() => {
    if (Date.now() - heard > 6000) {
      byId('health').textContent = 'This node does not answer';
      byId('health').className = 'bad';
      byId('advice').textContent =
        'Open the dashboard of another node. If this one has stopped, synod status says why.';
    }
  }, 1000);
  heard = Date.now();
  choose();
})();
