/* global Page */
/* exported Recent */
/* The charts and events of the last minutes, for nodes and hosts alike. */
const Recent = (() => {
  'use strict';

  const MINUTES = 15;
  const LOG = 200;

  const {byId, make} = Page;
  const samples = [];
  let warned = 0;

  /** The charts show what the process remembers, at least one minute. */
  const duration = () => Math.max(60000, samples[samples.length - 1].at - samples[0].at);

  const place = at => Page.place(at, samples[samples.length - 1].at, duration());

  const whole = number => Math.round(number).toLocaleString('en');

  const chart = (id, points, format) =>
    Page.chart(byId(id), points, duration(), format || whole);

  const PARTS = {queue: 'waits for the node', batch: 'waits for its batch', disk: 'disk',
    network: 'other nodes', apply: 'state machine'};

  const millis = micros => (micros / 1000).toFixed(micros < 10000 ? 2 : 0) + ' ms';

  const total = sample => Object.values(sample.latency).reduce((sum, part) => sum + part, 0);

  /** The latency of the last second in which a command was measured. */
  const showLatency = () => {
    const measured = samples.filter(sample => total(sample) > 0);
    chart('latencies', measured.map(sample => ({at: sample.at, value: total(sample)})),
      millis);
    const last = measured[measured.length - 1];
    const fresh = last && last.at > samples[samples.length - 1].at - 10000;
    byId('latency').textContent = fresh ? millis(total(last)) : 'no commands';
    byId('parts').replaceChildren(...!fresh ? [] : Object.entries(PARTS).map(([part, name]) => {
      const text = make('span', `${name} ${millis(last.latency[part])}`);
      const bar = make('i', '');
      bar.style.width = Math.round(60 * last.latency[part] / total(last)) + 'px';
      text.prepend(bar);
      return text;
    }));
  };

  /** A chart with its last value in the caption. */
  const plot = (id, points) => {
    chart(id, points);
    byId(id).closest('figure').querySelector('b').textContent =
      points.length === 0 ? '' : whole(points[points.length - 1].value);
  };

  const level = (id, valueOf) => plot(id, samples
    .map(sample => ({at: sample.at, value: valueOf(sample)})).filter(point => point.value !== undefined));

  const rate = (id, field) => plot(id, samples.slice(1).map((sample, i) => ({at: sample.at,
    value: Math.max(0, 1000 * (sample[field] - samples[i][field]) / Math.max(1, sample.at - samples[i].at))})));

  const showCharts = () => {
    showLatency();
    rate('rates', 'commands');
    rate('requests', 'requests');
    rate('failures', 'failures');
    level('waits', sample => sample.waiting);
    level('backlogs', sample => sample.machineLag ?? sample.machinesBehind);
    document.querySelectorAll('.begin').forEach(begin => {
      begin.textContent = Math.round(duration() / 60000) + ' min ago';
    });
  };

  /** Adds a line to what has happened, newest first. */
  const note = (at, text, kind) => {
    const item = make('li', '', kind);
    item.dataset.at = at;
    item.append(make('time', new Date(at).toLocaleTimeString()), text);
    const older = Array.from(byId('events').children).find(each => each.dataset.at <= at);
    byId('events').insertBefore(item, older || null);
    while (byId('events').childElementCount > LOG) {
      byId('events').lastChild.remove();
    }
  };

  /** How each trouble of a member begins and ends. */
  const TROUBLES = {silent: [' does not answer', ' answers again'],
    unready: [' is not ready', ' is ready again'],
    slow: [': its disk is slow', ': its disk is fast again'],
    full: [': its disk is full', ': its disk has free space again']};

  const noteTroubles = (before, now) => {
    const timeless = text => (text || '').replace(/\d+ s/g, '');
    if (timeless(now.problem) !== timeless(before.problem)) {
      note(now.at, now.problem || 'the problem is over', now.problem ? 'bad' : '');
    }
    now.members.filter(id => now.troubles[id] !== before.troubles[id]).forEach(id => {
      const [begins, ends] = TROUBLES[now.troubles[id] || before.troubles[id]];
      note(now.at, id + (now.troubles[id] ? begins : ends), now.troubles[id] ? 'bad' : '');
    });
  };

  const noteWarnings = warnings => warnings.filter(each => each.number > warned).forEach(each => {
    warned = each.number;
    note(each.at, 'log: ' + each.text, 'warn');
  });

  /** What a sample does not say is as before. */
  const take = (news, compare) => {
    const before = samples[samples.length - 1];
    const sample = {...before, ...news};
    if (before) {
      compare(before, sample);
      noteTroubles(before, sample);
    }
    samples.push(sample);
    while (samples[0].at < sample.at - MINUTES * 60000) {
      samples.shift();
    }
  };

  /** `compare` notes the page's own events between two samples; `show` draws the rest of it. */
  const follow = (compare, show) => {
    const events = new EventSource('/events');
    events.addEventListener('history', event => {
      samples.length = 0;
      byId('events').replaceChildren();
      warned = 0;
      JSON.parse(event.data).samples.forEach(sample => take(sample, compare));
    });
    events.addEventListener('state', event => {
      const state = JSON.parse(event.data);
      take(state.sample, compare);
      noteWarnings(state.warnings);
      showCharts();
      show(state);
    });
  };

  return {samples: samples, place: place, level: level, note: note, follow: follow};
})();
