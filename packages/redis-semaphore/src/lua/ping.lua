-- Only shows that a server answers.
--
-- KEYS:  the lock, by which drivers route the command.
-- ARGV:  none.
-- Reply: 0.
return 0
