-- Finds out whether the connection is in a database: sets a key, and looks for it there. SELECT lasts only until the
-- script ends. Unlike CLIENT INFO, this works on Redis 6.0, and with the permissions for locks.
--
-- KEYS:  an unused key.
-- ARGV:  the number of the database.
-- Reply: 1 if the connection is in that database, otherwise 0.
local key = KEYS[1]
local database = ARGV[1]

redis.call('SET', key, '', 'PX', 100)
-- A connection that cannot select a database is in database 0.
local isRefused = redis.pcall('SELECT', database).err
if isRefused and database ~= '0' then return 0 end
return redis.call('DEL', key)
