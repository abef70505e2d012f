import { expect, it } from "vitest";
import { handle } from "../src/price-service.ts";
import { NEW, OLD } from "./tokens.ts";

it("the price service answers 409 to the late writer, and 400 to a writer without a token", async () => {
  const url = "https://prices.test/book";
  const put = async (price: string, token?: number): Promise<number> => {
    const headers = { ...(token && { "fencing-token": String(token) }) };
    const { status } = await handle(new Request(url, { method: "PUT", headers, body: price }));
    return status;
  };
  expect(await put("10", OLD)).toBe(204);
  expect(await put("11", OLD)).toBe(204);
  expect(await put("12", NEW)).toBe(204);
  expect(await put("13", OLD)).toBe(409);
  expect(await put("14")).toBe(400);
  const headers = { "fencing-token": String(NEW) };
  expect((await handle(new Request(url, { method: "HEAD", headers }))).status).toBe(405);
  expect(await (await handle(new Request(url))).text()).toBe("12");
});
