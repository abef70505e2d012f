import { setTimeout as sleep } from "node:timers/promises";
import { Controller, Get, Param } from "@nestjs/common";
import { Redlock } from "redlatch";
import { currentLease, Locked } from "redlatch/nestjs";
import { InvoiceService } from "./invoice.service.js";

@Controller()
export class InvoiceController {
  constructor(
    private readonly invoices: InvoiceService,
    private readonly redlock: Redlock,
  ) {}

  @Get("invoices/:id")
  render(@Param("id") id: string): Promise<string> {
    return this.invoices.render(id);
  }

  @Locked((name) => name)
  @Get("above/:name")
  async above(@Param("name") name: string): Promise<string> {
    return (await this.redlock.inspect(name)).verdict;
  }

  @Get("slow")
  @Locked("slow")
  async slow(): Promise<string> {
    console.log("The slow request has begun");
    return sleep(1_000, "finished", { signal: currentLease().signal });
  }
}
