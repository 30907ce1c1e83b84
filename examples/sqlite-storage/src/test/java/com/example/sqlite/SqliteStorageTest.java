package com.example.sqlite;

import io.synod.api.plugin.Plugins;
import io.synod.testkit.contracts.StorageContract;

class SqliteStorageTest extends StorageContract {
  @Override
  protected Plugins.StoragePlugin plugin() {
    return new SqlitePlugin();
  }
}
