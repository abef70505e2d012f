import { NestFactory } from "@nestjs/core";
import { Adapter } from "./adapter.js";
import { RootModule } from "./root.module.js";

async function bootstrap() {
  const app = await NestFactory.create(RootModule, new Adapter());
  app.enableShutdownHooks();
  await app.listen(Number(process.env.PORT), "127.0.0.1");
}
void bootstrap();
