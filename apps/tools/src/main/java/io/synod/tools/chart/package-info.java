/** Saves the charts of all commands. */
package io.synod.tools.chart;
