package io.synod.examples.disk;

import io.synod.api.replication.DiskStateMachine;
import io.synod.testkit.contracts.DiskStateMachineContract;
import java.util.random.RandomGenerator;

class InventoryOnDiskTest extends DiskStateMachineContract {
  @Override
  protected DiskStateMachine create() {
    return Warehouse.machine();
  }

  @Override
  protected byte[] command(RandomGenerator random) {
    String item = "item " + random.nextInt(20);
    return Inventory.TYPES.encode(random.nextBoolean()
        ? new Inventory.Restock(item, 3) : new Inventory.Reserve(item, 5));
  }

  @Override
  protected byte[] query(RandomGenerator random) {
    return Inventory.TYPES.encode(new Inventory.Stock("item " + random.nextInt(20)));
  }
}
