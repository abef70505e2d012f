import { Locked, RedlockModule } from "redlatch/nestjs";
import { LockedCron } from "redlatch/nestjs/schedule";

// Nothing runs this file. It compiles only if the package's types find those of Nest.

export class Jobs {
  @LockedCron("0 0 * * *", { name: "sync", timeZone: "UTC", lock: { maxHoldMs: 7_200_000 } })
  sync(): void {}

  // @ts-expect-error A job needs a name.
  @LockedCron("0 0 * * *", { timeZone: "UTC" })
  async unnamed(): Promise<void> {}

  // @ts-expect-error @Cron has no such option.
  @LockedCron("0 0 * * *", { name: "misplaced", ttlMs: 1_000 })
  async misplaced(): Promise<void> {}

  // @ts-expect-error The argument is a number.
  @Locked((id) => id.toUpperCase())
  async render(_id: number): Promise<void> {}
}

// @ts-expect-error The factory must return nodes.
RedlockModule.forRootAsync({ useFactory: () => ({ ttlMs: 1_000 }) });
