const isForNest = (name) => name.startsWith("@nestjs/") || name === "rxjs";

function readPackage(manifest) {
  // In a workspace, pnpm installs even optional peers. `npm test` and the demo install the root, and need no NestJS.
  if (manifest.name === "redlatch") {
    const peers = Object.entries(manifest.peerDependencies).filter(([name]) => !isForNest(name));
    return { ...manifest, peerDependencies: Object.fromEntries(peers) };
  }
  return manifest;
}

module.exports = { hooks: { readPackage } };
