package com.example.sqlite;

import io.synod.api.plugin.Plugins;
import io.synod.testkit.contracts.JournalContract;

class SqliteJournalTest extends JournalContract {
  @Override
  protected Plugins.StoragePlugin plugin() {
    return new SqlitePlugin();
  }
}
