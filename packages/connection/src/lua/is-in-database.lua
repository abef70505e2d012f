-- Finds out whether the connection is in a database: sets a key, and looks for it there. SELECT lasts only until the
-- script ends. Unlike CLIENT INFO, this works on Redis 6.0, and with the permissions for locks.
--
-- KEYS:  an unused key.
-- ARGV:  the number of the database.
-- Reply: 1 if the connection is in that database, otherwise 0.
local key = KEYS[1]
local database = ARGV[1]

local DENIED_DATABASE = 'to access database'

redis.call('SET', key, '', 'PX', 100)
local refusal = redis.pcall('SELECT', database).err
if not refusal then return redis.call('DEL', key) end
-- Valkey's ACL denies that database, but has allowed the SET.
if string.find(refusal, DENIED_DATABASE, 1, true) then return 0 end

-- The connection may have selected a database before its user lost SELECT. MOVE refuses the current one.
local moved = redis.pcall('MOVE', key, database)
if type(moved) == 'number' or string.find(moved.err, DENIED_DATABASE, 1, true) then return 0 end
-- If MOVE is denied as well, assume that the connection has never left database 0.
if database == '0' or string.find(moved.err, 'are the same', 1, true) then return redis.call('DEL', key) end
return 0
