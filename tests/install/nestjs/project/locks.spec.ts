import { ScheduleModule } from "@nestjs/schedule";
import { Test } from "@nestjs/testing";
import { RedlockModule } from "redlatch/nestjs";
import { LockedCron } from "redlatch/nestjs/schedule";
import { memoryNode } from "redlatch/testing";
import { CleanupService } from "./cleanup.service.js";
import { InvoiceService } from "./invoice.service.js";
import { RootModule } from "./root.module.js";
import { withoutRedis } from "./without-redis.js";

it("locked methods run without Redis", async () => {
  const module = await withoutRedis(Test.createTestingModule({ imports: [RootModule] })).compile();
  await module.init();
  expect(await module.get(InvoiceService).render("7")).toBe("Invoice 7");
  await module.get(CleanupService).run();
  await module.close();
});

it("a forgotten module gets an error that names the fix", async () => {
  await expect(Test.createTestingModule({ providers: [InvoiceService] }).compile()).rejects.toThrow(
    "add RedlockModule.forRootAsync(...) to the imports of your root module",
  );
  const imports = [RedlockModule.forRoot({ nodes: [memoryNode()] })];
  await expect(
    Test.createTestingModule({ imports, providers: [CleanupService] }).compile(),
  ).rejects.toThrow("add ScheduleModule.forRoot() to the imports of your root module");
});

it("an object from new gets an error that names the fix", async () => {
  await expect(new InvoiceService().render("7")).rejects.toThrow(
    "list InvoiceService in the providers",
  );
});

it("two jobs with one name fail at start-up", async () => {
  class Second {
    @LockedCron("0 0 * * *", { name: "cleanup" })
    run(): void {}
  }
  const imports = [RedlockModule.forRoot({ nodes: [memoryNode()] }), ScheduleModule.forRoot()];
  await expect(
    Test.createTestingModule({ imports, providers: [CleanupService, Second] }).compile(),
  ).rejects.toThrow('are both the cron job "cleanup"');
});
