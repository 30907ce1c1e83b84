/* exported Page */
/* What the pages of Synod's ports have in common: texts, charts of the last minutes, requests. */
const Page = (() => {
  'use strict';

  const WIDTH = 900;

  const byId = id => document.getElementById(id);

  /** An element with a text; texts of the cluster are never used as HTML. */
  const make = (name, text, kind) => {
    const element = document.createElement(name);
    element.textContent = text;
    element.className = kind || '';
    return element;
  };

  const shape = (name, attributes) => {
    const element = document.createElementNS('http://www.w3.org/2000/svg', name);
    Object.entries(attributes).forEach(([key, value]) => element.setAttribute(key, value));
    return element;
  };

  /** The horizontal place of a moment in a chart that ends now. */
  const place = (at, now, duration) => WIDTH * (1 - (now - at) / duration);

  /**
   * Draws points with a time and a value, oldest first, into an SVG of 900 by 60, and writes the
   * highest value into the caption of its figure.
   */
  const chart = (svg, points, duration, format) => {
    const highest = Math.max(0, ...points.map(point => point.value));
    const top = Math.max(1, highest);
    svg.closest('figure').querySelector('small').textContent =
      points.length < 2 ? '' : 'max ' + format(highest);
    const now = points.length > 0 ? points[points.length - 1].at : 0;
    const path = points.map(point => place(point.at, now, duration).toFixed(1) + ','
      + (58 - 54 * point.value / top).toFixed(1)).join('L');
    svg.replaceChildren(...points.length < 2 ? [] : [
      shape('path', {class: 'area',
        d: `M${place(points[0].at, now, duration)},60L${path}L${WIDTH},60Z`}),
      shape('path', {class: 'curve', d: 'M' + path})]);
  };

  /** Sends a request that changes something; fails with the sentence of the server. */
  const send = async (path, body) => {
    const response = await fetch(path, {method: 'POST', headers: {'Content-Type': 'application/json'},
      body: body ? JSON.stringify(body) : undefined});
    const answer = await response.json();
    if (!response.ok) {
      throw new Error(answer.error);
    }
    return answer;
  };

  return {byId: byId, make: make, shape: shape, place: place, chart: chart, send: send};
})();
