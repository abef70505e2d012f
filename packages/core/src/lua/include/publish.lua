-- Publishes an empty message on the channel of each option `publish`, which wakes the processes that wait. If an ACL
-- forbids that, the script goes on.
local function publishOnChannels(argv)
  for at = 3, #argv, 2 do
    if argv[at] == 'publish' then redis.pcall('PUBLISH', argv[at + 1], '') end
  end
end
