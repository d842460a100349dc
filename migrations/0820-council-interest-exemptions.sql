-- Two more declarations that leave the member in the vote and in the quorum (L1111-6 CGCT): holding several mandates
-- (I, second paragraph), and representing the council in a body that III exempts from the withdrawal of II.
alter table council.recusal drop constraint recusal_kind_check;
alter table council.recusal add constraint recusal_kind_check
  check (kind in ('personal_interest', 'designated_by_law', 'representative', 'several_mandates', 'exempt_body', 'withdrawn'));
