const isForNest = (name) => name.startsWith("@nestjs/") || name === "rxjs";

function readPackage(manifest) {
  // redlock-universal asks for Node 22 and runs on 20, where the benchmarks measure it. Everybody else's engines are
  // kept to (engineStrict in pnpm-workspace.yaml), and pnpm's packageExtensions do not reach this field.
  if (manifest.name === "redlock-universal") delete manifest.engines;
  // In a workspace, pnpm installs even optional peers. `npm test` and the demo install the root, and need no NestJS.
  if (manifest.name === "redlatch") {
    const peers = Object.entries(manifest.peerDependencies).filter(([name]) => !isForNest(name));
    return { ...manifest, peerDependencies: Object.fromEntries(peers) };
  }
  return manifest;
}

module.exports = { hooks: { readPackage } };
