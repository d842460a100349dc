import { createHash } from 'node:crypto';
import { exampleId } from '#kit/base/ids.ts';
import { addCandidature, addTerritory, sqlOn } from './other-file.ts';
import type { World } from './world.ts';

/** Stands in every hidden text: read anywhere, it is a leak. */
export const marker = 'SECRET-7f3a';

/** The hidden session, the committee's sitting, and the call still being written. */
export const hiddenSession = 'session-cachee';
export const hiddenSitting = 'comite-cache';
export const hiddenCall = 'appel-cache';

/** Candidatures of another territory, one per stage: that they exist is public, what they hold is not. */
export const foreignFiles = {
  'ailleurs-brouillon': 'draft',
  'ailleurs-instruction': 'co_construction',
  'ailleurs-comite': 'in_committee',
  'ailleurs-label': 'labelled_trial',
} as const;
/** One that nobody else knows: not even its existence (its team is still writing). */
export const secretFile = 'ailleurs-secret';
/** One of the reader's own territory, before the committee: the team may not know what is said there. */
export const ownFile = 'ici-comite';

/** The id of what a hidden fact of this kind became, for this candidature: worked out alike here and in the statements. */
export function hiddenId(slug: string, kind: string): string {
  const hex = createHash('md5').update(`${slug}/${kind}`).digest('hex');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
}

/** The tables that only the second world writes: a page that reads none of them says the same in both. */
export function hiddenTables(): ReadonlySet<string> {
  return new Set(tablesOf([...once, ...ofTheOffice, ...ofTheTeam]));
}

/** What both worlds hold: the other territory and the public existence of its candidatures. */
export async function addForeignFiles(world: World): Promise<void> {
  await addTerritory(world, 'ailleurs');
  for (const [slug, state] of Object.entries(foreignFiles))
    await addCandidature(world, { slug, territory: 'ailleurs', state });
  await addCandidature(world, { slug: ownFile, territory: 'digital-grenoble', state: 'in_committee' });
  for (const statement of knownToExist) await sqlOn(world, written(statement));
}

/** What only the second world holds, straight into the tables: no journal row, no mail, nothing but the facts. */
export async function addHiddenFacts(world: World): Promise<void> {
  const tables = new Set(await labelTables(world));
  for (const statement of [...once, ...ofTheOffice, ...ofTheTeam]) {
    const [table = ''] = tablesOf([statement]);
    if (!table.startsWith('label.') || tables.has(table)) await sqlOn(world, written(statement));
  }
}

/** Every table of the label on this database. */
export async function labelTables(world: World): Promise<readonly string[]> {
  const rows = await sqlOn(
    world,
    `select 'label.' || table_name as name from information_schema.tables where table_schema = 'label'`,
  );
  return (rows as { name: string }[]).map((one) => one.name);
}

const tablesOf = (statements: readonly string[]): readonly string[] =>
  statements.flatMap((one) => one.match(/(?<=^insert into )\S+/) ?? []);

const person = (key: string) => `'${exampleId(`person/${key}`)}'::uuid`;
const sha = `repeat('a', 64)`;

/**
 * `M` is the marker, `AT` a moment, `BY` who did it (person, mandate), `ID(kind)` the id of a fact of this candidature, `FILES` all
 * the candidatures that the office knows, `FILED` those of the other territory among them, `FOREIGN` these with the secret one.
 */
function written(statement: string): string {
  return statement
    .replace(
      /\bFILES\b/g,
      `label.candidature c where (c.slug like 'ailleurs-%' or c.slug = '${ownFile}') and c.slug <> '${secretFile}'`,
    )
    .replace(/\bFILED\b/g, `label.candidature c where c.slug like 'ailleurs-%' and c.slug <> '${secretFile}'`)
    .replace(/\bFOREIGN\b/g, `label.candidature c where c.slug like 'ailleurs-%'`)
    .replace(/\bID\(([a-z]+)\)/g, `md5(c.slug || '/$1')::uuid`)
    .replace(/\bBY\b/g, `${person('programme-office')}, '${exampleId('mandate/programme-office')}'::uuid`)
    .replace(/\bAT\b/g, `'2026-11-20T09:00:00Z'::timestamptz`)
    .replace(/\bM\b/g, `'${marker}'`)
    .replace(/\bMJ\b/g, `'{"text": "${marker}"}'::jsonb`);
}

const session = `'${exampleId(`session/${hiddenSession}`)}'::uuid`;
const sitting = `'${exampleId(`sitting/${hiddenSitting}`)}'::uuid`;
const call = `'${exampleId(`draft/${hiddenCall}`)}'::uuid`;

/** Everybody may know of a filed version, a signed letter, a turn to answer; what they say is for the team and those who examine. */
const knownToExist: readonly string[] = [
  `insert into label.deposit select ID(deposit), c.id, 1, AT, BY, jsonb_build_object('format', 'totem-deposit-1',
     'candidature', c.id, 'number', 1, 'at', '2026-11-20T09:00:00Z', 'carrier', c.carrier,
     'call', (select jsonb_build_object('slug', e.slug, 'version', e.version) from label.edition as e where e.id = c.edition_id),
     'title', '{"fr": "x", "en": "x"}'::jsonb, 'answers', '[{"question": "directeur", "answer": {"given": "SECRET-7f3a"}}]'::jsonb,
     'figures', '[]'::jsonb, 'pieces', '[]'::jsonb, 'waivers', '[]'::jsonb, 'letters', '[]'::jsonb, 'commitments', '[]'::jsonb,
     'attests', M), ${sha}, '[]' from FOREIGN and c.state <> 'draft'`,
  `insert into label.letter_invitation select ID(signed), c.id, 'Structure', null, null, 'fr', AT, BY from FOREIGN`,
  `insert into label.letter select ID(signed), ID(signed), c.id, 1, 'Structure', 'structure', 'Présidence', M, 'result', M, null, null,
     'withheld', 'fr', ${sha}, AT from FOREIGN`,
  `insert into label.letter_signatory select ID(signed), M from FOREIGN`,
  `insert into label.decision select ID(taken), c.id, 2, '[]', 'taken' from FOREIGN and c.slug = 'ailleurs-label'`,
  `insert into label.decision_text select ID(taken), 1, 'labelled', 'Considérant.', '[]', '[]', AT, BY
   from FOREIGN and c.slug = 'ailleurs-label'`,
  `insert into label.decision_act select ID(taken), 1, '2027-11-20', 'Ministre', 'Minister', '2027-01-20', AT, BY
   from FOREIGN and c.slug = 'ailleurs-label'`,
  // Whose turn it is and until when is public (F2.19).
  `insert into label.request (id, candidature_id, number, reason, about, state, due, at, person_id, mandate_id)
   select ID(request), c.id, 1, 'question', M, 'asked', '2026-11-25', AT, BY from FOREIGN`,
];

const once: readonly string[] = [
  `insert into label.candidature (id, slug, edition_id, organisation_id, carrier, title_fr, title_en, about_fr, about_en, standing,
     state, version, added_at, known_from)
   select '${exampleId(`candidature/${secretFile}`)}', '${secretFile}', edition_id, organisation_id, M, M, M, M, M, 'rehearsal',
     'draft', 0, AT, 'deposit' from label.candidature where slug = 'ailleurs-label'`,
  `insert into label.renewal select '${exampleId(`candidature/${secretFile}`)}', id, edition_id, AT, BY
   from label.candidature where slug = 'ailleurs-label'`,
  `insert into label.session (id, slug, title_fr, title_en, edition_id, standing, sits_on, at, person_id, mandate_id)
   select ${session}, '${hiddenSession}', M, M, edition_id, 'rehearsal', '2026-12-10', AT, BY
   from label.candidature where slug = '${ownFile}'`,
  `insert into label.jury_invitation (id, session_id, expert_id, at, person_id, mandate_id)
   values ('${hiddenId('ailleurs-comite', 'invitation')}', ${session}, ${person('expert-2')}, AT, BY)`,
  `insert into label.jury_answer values ('${hiddenId('ailleurs-comite', 'invitation')}', 'accepted', AT)`,
  `insert into label.confidentiality_promise values (${person('expert-2')}, 1, AT)`,
  `insert into label.expert_profile (id, expert_id, version, organisation, at, person_id)
   values ('${exampleId('profile')}', ${person('expert-2')}, 9, M, AT, ${person('expert-2')})`,
  `insert into label.review_reminder select '${exampleId('reminder')}', ${session}, ${person('expert-2')}, '2026-11-20', AT, BY`,
  `insert into label.what_if select '${exampleId('what-if')}', ${session}, M, '{}', AT, BY`,
  `insert into label.approval_chain select '${exampleId('chain')}', 'appel-ailleurs-comite', 1,
     '[{"role": "deciding_authority", "organisation": null, "capacity": "${marker}", "answers": ["approved"]}]', AT, BY`,
  `insert into label.edition_draft values (${call}, '${hiddenCall}', null, 1, AT, ${person('programme-office')}, null, null)`,
  `insert into label.edition_draft_text values (${call}, 1, MJ, AT, ${person('programme-office')})`,
  `insert into council.assembly (id, slug, organisation_id, name, seats, profile, source, open_to)
   select '${exampleId('assembly/hidden')}', 'comite-cache', id, M, 7, 'association', '{}', 'members'
   from people.organisation where slug = 'comite-experts'`,
  `insert into council.sitting (id, assembly_id, slug, title_fr, title_en, standing, planned_at, state)
   values (${sitting}, '${exampleId('assembly/hidden')}', '${hiddenSitting}', M, M, 'rehearsal', '2026-12-10T14:00Z', 'convened')`,
];

/** What the candidate does not know either. */
const ofTheOffice: readonly string[] = [
  `insert into label.past_import select ID(import), 'abandoned', M, ${sha}, null, MJ, null, '[]', AT from FILES`,
  `insert into label.office_note select ID(note), c.id, M, AT, BY from FILES`,
  `insert into label.session_candidature select ID(place), ${session}, c.id, AT, BY from FILES`,
  `insert into label.session_need select ID(place), array['finance'] from FILES`,
  `insert into label.conflict select ID(conflict), ${person('expert-7')}, c.id, 'imposed', 'other', M, AT, BY from FILES`,
  `insert into label.conflict select ID(lifted), ${person('expert-6')}, c.id, 'imposed', 'other', M, AT, BY from FILES`,
  `insert into label.conflict_end select ID(lifted), M, AT, BY from FILES`,
  `insert into label.conflict_declaration select ID(interest), ${person('expert-2')}, null, c.slug || M, null, M, AT, BY, null, null
   from FILES`,
  `insert into label.pair_choice select ID(pair), ${session}, c.id, ${person('expert-2')}, 'taken', M, AT, BY from FILES`,
  `insert into label.assignment (id, session_id, candidature_id, expert_id, why_fr, why_en, at, person_id, mandate_id)
   select ID(assignment), ${session}, c.id, ${person('expert-2')}, M, M, AT, BY from FILES`,
  `insert into label.assignment select ID(ended), ${session}, c.id, ${person('expert-5')}, M, M, 1, AT, BY, AT, 'removed'
   from FILES`,
  `insert into label.assignment_end select ID(ended), M from FILES`,
  `insert into label.review (assignment_id, criterion, version, score, reason, edited_at)
   select ID(assignment), 'C1', 1, 73, M, AT from FILES`,
  `insert into label.review_revision (assignment_id, criterion, version, score, reason, edited_at)
   select ID(assignment), 'C1', 1, 73, M, AT from FILES`,
  `insert into label.review_step select ID(given), ID(assignment), 'given', M, AT, ${person('expert-2')} from FILES`,
  `insert into label.advice_version select ID(place), 1, 'unfavourable', M, '[]', AT, BY from FILES`,
  `insert into label.advice select ID(advice), ID(place), 1, MJ, ${sha}, AT, BY from FILES`,
  `insert into label.decision select ID(decision), c.id, 1,
     '[{"role": "deciding_authority", "organisation": null, "capacity": null, "answers": ["approved"]}]', 'writing' from FILES`,
  `insert into label.decision_text select ID(decision), 1, 'refused', M, '[]', '[]', AT, BY from FILES`,
  `insert into label.decision_signature select ID(decision), 1, 1, 'requires_modification', M, AT, BY from FILES`,
  `insert into council.item (id, sitting_id, rank, title_fr, title_en, object, subject, state)
   select ID(item), ${sitting}, row_number() over (order by c.slug), M, M, M, 'label/candidature/' || c.id, 'scheduled' from FILES`,
  `insert into council.draft_item (id, sitting_id, rank, title_fr, object, subject)
   select ID(item), ${sitting}, row_number() over (order by c.slug), M, M, 'label/candidature/' || c.id from FILES`,
];

/** What the team of the other territory knows, and nobody else but those who examine. */
const ofTheTeam: readonly string[] = [
  `insert into label.outside_advice select c.id, 1, '2026-11-19', 'unfavourable', M, M, AT, BY from FILED`,
  `insert into label.external_call (candidature_id, organiser) select c.id, M from FOREIGN`,
  `insert into label.council_request select c.id, ID(council), AT, BY from FOREIGN`,
  `insert into label.council_note (id, candidature_id, council, project, pledges) select ID(note), c.id, M, M, '[]' from FOREIGN`,
  `insert into label.talk select c.id, jsonb_build_array(jsonb_build_object('key', 'own-1', 'title', M, 'notes', M)) from FOREIGN`,
  `insert into label.answer select c.id, 'directeur', M, null, 'ready', 1, ${person('ailleurs-lead')}, AT from FOREIGN`,
  `insert into label.answer_revision select c.id, 'directeur', 1, M, null, 'ready', ${person('ailleurs-lead')}, AT from FOREIGN`,
  `insert into label.figure_choice select c.id, 'emplois', null, M, 1, ${person('ailleurs-lead')}, AT from FOREIGN`,
  `insert into label.dossier_asset select c.id, 'cover', 'cover', jsonb_build_object('sha256', ${sha}, 'width', 1, 'height', 1,
     'alt', jsonb_build_object('fr', M, 'en', M), 'credit', M) from FOREIGN`,
  `insert into label.question_owner select c.id, 'directeur', ${person('ailleurs-lead')} from FOREIGN`,
  `insert into label.question_comment select ID(comment), 1, c.id, 'directeur', M, AT, BY from FOREIGN`,
  `insert into label.word_import select ID(word), c.id, 'applied', M || '.docx',
     jsonb_build_object('parts', '[]'::jsonb, 'notices', '[]'::jsonb, 'pictures', '[]'::jsonb, 'lostPictures', 0),
     '[]', '[]', AT, BY from FOREIGN`,
  `insert into label.plan (candidature_id, ambition) select c.id, M from FOREIGN`,
  `insert into label.plan_action (candidature_id, id, position, title, description, lead, cost, is_running_costs)
   select c.id, ID(action), 1, M, M, M, jsonb_build_object('totalCents', 700, 'byYear', '{}'::jsonb), false from FOREIGN`,
  `insert into label.plan_news (id, candidature_id, kind, subject_id, status, day, text, at)
   select ID(plannews), c.id, 'action', ID(action), 'accepted', '2026-11-01', M, AT from FOREIGN`,
  `insert into label.plan_import select ID(planimport), c.id, M || '.xlsx', '{}', false, AT from FOREIGN`,
  `insert into label.piece_blank select ID(blank), c.id, 'budget', M, AT, BY from FOREIGN`,
  `insert into evidence.piece select ID(piece), 'label/candidature/' || c.id, 'budget', M || '.pdf', 'application/pdf', 9, ${sha},
     AT, 'test' from FOREIGN`,
  `insert into evidence.commitment (id, subject, rank, wording_fr, owner, kind, mark, added_at, added_by)
   select ID(commitment), 'label/candidature/' || c.id, 1, M, M, 'result', '?', AT, 'test' from FOREIGN`,
  `insert into label.letter_invitation select ID(letter), c.id, M, null, 'secret-7f3a@exemple.invalid', 'fr', AT, BY from FOREIGN`,
  `insert into label.letter_link select md5(c.slug) || md5(c.slug), ID(letter), AT, '2027-11-20' from FOREIGN`,
  `insert into label.letter_model select c.id, jsonb_build_object('summary', jsonb_build_object('fr', M, 'en', M),
     'body', jsonb_build_object('fr', M, 'en', M)) from FOREIGN`,
  `insert into label.letter_offer select ID(offer), c.id, 'waiting', 'secret-7f3a@exemple.invalid', jsonb_build_object('structureName', M,
     'signatoryName', M, 'capacity', M, 'body', M, 'promise', null, 'lang', 'fr', 'fileSha256', ${sha}), convert_to(M, 'utf8'), null, AT, AT from FOREIGN`,
  `insert into label.announcement select c.id, jsonb_build_object('pitch', jsonb_build_object('fr', M, 'en', M),
     'why', jsonb_build_object('fr', M, 'en', M), 'hashtag', M, 'picture', null, 'blocks', '[]'::jsonb, 'indicators', '[]'::jsonb,
     'takesOffers', true) from FOREIGN`,
  `insert into label.letter_opening select ID(letter), AT from FOREIGN`,
  `insert into label.letter_invitation select ID(revoked), c.id, M, null, null, 'fr', AT, BY from FOREIGN`,
  `insert into label.letter_revocation select ID(revoked), AT, BY from FOREIGN`,
  `insert into label.letter_structure select ID(letter), c.id, M from FOREIGN`,
  `insert into label.letter_pair select least(ID(letter), ID(revoked)), greatest(ID(letter), ID(revoked)), true from FOREIGN`,
  `insert into label.contact select ID(contact), c.id, ${person('programme-office')}, AT, BY, null from FILED`,
  `insert into label.request_turn select ID(turn), ID(request), 1, 'asked', M, null, null, AT, BY from FILED`,
  `insert into label.site_visit select ID(visit), c.id, 1, 'sent', AT, BY from FILED`,
  `insert into label.site_visit_plan select ID(visit), 1, '2026-11-25T09:00Z', MJ, AT, BY from FILED`,
  `insert into label.site_visit_names select ID(visit), M from FILED`,
  `insert into label.site_visit_notes select ID(visit), 1, MJ, AT, BY from FILED`,
  `insert into label.site_visit_photo select ID(piece), ID(visit), '2026-11-19', M, M from FILED`,
  `insert into label.site_visit_report select ID(visit), 'draft', MJ, ${sha}, '2026-12-20', AT, BY from FILED`,
  `insert into label.site_visit_reply select ID(visit), MJ, AT, BY from FILED`,
  `insert into label.candidature_identity select c.id, 1, array['732829320'], array['38185'], AT, BY from FILED`,
  `insert into label.conflict_declaration select ID(declaration), null, c.id, M, null, M, AT, BY, null, null from FILED`,
  `insert into label.declared_conflict select ID(conflict), ID(declaration) from FILED`,
  `insert into label.reply_notice select ID(reply), ID(decision), 1, 15, '2026-12-20', AT, BY from FILED`,
  `insert into label.reply select ID(reply), M, AT, BY from FILED`,
  `insert into label.audit select ID(audit), c.id, null, MJ, AT, BY, null, null from FILED`,
  `insert into label.audit_measure (id, audit_id, indicator, reason, at, person_id, mandate_id)
     select ID(measure), ID(audit), 'emplois', M, AT, BY from FILED`,
  `insert into label.dossier_import select ID(import), c.organisation_id, 'uploaded', M, ID(import), ID(import), M, M, false,
     AT, null, null, null, AT, BY from FOREIGN`,
  `insert into label.audit_finding select ID(finding), ID(audit), ID(commitment), M, null, null, AT, BY from FILED`,
  `insert into label.notice select ID(notice), c.id, 'audit_report', ID(audit), 1, M, '2026-12-20', AT, BY from FILED`,
  `insert into label.notice_reply select ID(notice), M, AT, BY from FILED`,
  `insert into label.summary select c.id, MJ, ${sha}, AT, BY from FILED`,
  `insert into label.counted_figure select ID(counted), c.id, jsonb_build_object('indicator', MJ, 'figure', MJ), AT, BY from FOREIGN`,
  `insert into label.reading_link select ID(reading), c.id, md5(c.slug || 'r') || md5(c.slug), M, AT, '2027-11-20', BY from FOREIGN`,
  `insert into label.reading_recipient select ID(reading), ID(reading), M from FOREIGN`,
  `insert into label.reading_opening select ID(reading), AT from FOREIGN`,
  `insert into label.reading_end select ID(reading), AT, BY from FOREIGN`,
  `insert into label.appeal select ID(appeal), ID(taken), 'in_time', M, AT, BY from FILED and c.slug = 'ailleurs-label'`,
  `insert into label.appeal_answer select ID(appeal), 'dismissed', M, AT, BY from FILED and c.slug = 'ailleurs-label'`,
  `insert into label.questionnaire_draft select c.id, MJ, ${person('ailleurs-lead')}, AT from FOREIGN`,
  `insert into label.governance select c.id, 1, MJ, ${person('ailleurs-lead')}, AT from FOREIGN`,
];

/** Tables whose rows are public by design, or the shadow of a public step: nothing is hidden there. */
export const publicTables: ReadonlySet<string> = new Set([
  // Published calls, the steps of a candidature, what was dispensed, where it applies.
  ...[
    'label.edition',
    'label.candidature_transition',
    'label.corrected_transition',
    'label.waiver',
    'label.candidature_territory',
    'label.standing_territory',
    'label.place',
    'label.territory_link',
    'label.territory_name',
  ],
  // What everybody may know of, both worlds hold: `knownToExist`.
  ...tablesOf(knownToExist),
  // The follow-up of a label, and the days that its public steps open.
  ...['label.local_team', 'label.meeting', 'label.delivery', 'label.deadline', 'label.deadline_reminder'],
]);
