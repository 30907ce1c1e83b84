/** What happened during a run, for the terminal and for the report. */
package io.synod.tools.torture.report;
