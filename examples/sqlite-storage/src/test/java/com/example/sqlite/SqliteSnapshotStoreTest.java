package com.example.sqlite;

import io.synod.api.plugin.Plugins;
import io.synod.testkit.contracts.SnapshotStoreContract;

class SqliteSnapshotStoreTest extends SnapshotStoreContract {
  @Override
  protected Plugins.StoragePlugin plugin() {
    return new SqlitePlugin();
  }
}
