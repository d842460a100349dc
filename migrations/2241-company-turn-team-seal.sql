select journal.seal_table('outreach.company_turn#2', 'append-only', 'mission, turn', 'siren, team_id');
select journal.seal_existing();
