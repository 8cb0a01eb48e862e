CREATE TABLE accounts (
  name varchar(20) PRIMARY KEY,
  balance numeric(10, 2) NOT NULL
);
INSERT INTO accounts (name, balance) VALUES ('alice', 100.00), ('bob', 50);

begin; set transaction isolation level repeatable read; -- T1
select sum(balance) from accounts; -- T1
-- Session 2
START TRANSACTION;
UPDATE accounts
SET balance = balance - 30
WHERE name = 'alice';
delete from accounts where balance between 0 and 60;
COMMIT;
select * from accounts where name in ('alice', 'bob') order by name for share; -- T1
rollback; -- T1
