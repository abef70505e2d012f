import { Module } from "@nestjs/common";
import { ScheduleModule } from "@nestjs/schedule";
import { CleanupService } from "./cleanup.service.js";
import { httpErrors } from "./http-errors.js";
import { HttpShutdown } from "./http-shutdown.js";
import { InvoiceController } from "./invoice.controller.js";
import { InvoiceService } from "./invoice.service.js";
import { locks } from "./locks.js";

// The test adds the files that are missing here. Most are blocks of docs/guides/nestjs.md.
@Module({
  imports: [locks, ScheduleModule.forRoot()],
  controllers: [InvoiceController],
  providers: [InvoiceService, CleanupService, HttpShutdown, httpErrors],
})
export class RootModule {}
