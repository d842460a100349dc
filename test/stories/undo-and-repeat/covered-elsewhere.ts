// The undos and imports that the properties do not play, under the test that does.
import type { Exemption } from './writers.ts';

/** Each test takes an action back, or cancels or reopens a record. */
export const undoneElsewhere: readonly Exemption[] = [
  [
    'src/label/candidature/plan/plan.story.test.ts',
    'a plan is typed without scripts, and its funders and targets are the commitments',
    '/candidatures/:slug/dossier/plan/:id restore',
  ],
  [
    'src/register/observatory/open-data/publication.story.test.ts',
    'a withdrawn version keeps its hashes and serves no file, until it is restored',
    '/donnees/registre/:number/retrait restored',
  ],
  [
    'src/register/community/memberships/payments/payments.story.test.ts',
    'each payment is listed, and can be added, corrected and removed',
    '/territoire/adherents/:id undo',
    '/territoire/adherents/:id/paiements/:payment restore',
  ],
  [
    'src/council/convocations/cancelling.story.test.ts',
    'cancelling takes a reason, tells every member, and is said wherever',
    '/conseil/seances/:slug/annulation',
  ],
  [
    'src/council/desks/buttons.story.test.ts',
    'at each stage of a sitting, no link or enabled button leads any role',
    '/conseil/seances/:slug/points/:rank/reouverture',
  ],
  [
    'src/council/desks/elections.story.test.ts',
    'a night of elections: vice-presidents, delegates, a late change of',
    '/conseil/seances/:slug/points/:rank/annulation',
  ],
  [
    'src/council/past-votes/withdrawal.story.test.ts',
    'a withdrawn past resolution leaves every list, and its number can be',
    '/conseil/deliberations/:slug/retrait restored',
  ],
  [
    'src/council/past-votes/withdrawal.story.test.ts',
    'the clerk withdraws a description of the groups, and restores it',
    '/conseil/groupes/description/:id restored',
  ],
  [
    'src/events/events.story.test.ts',
    'visitors register, wait, cancel by link, and are told of changes',
    '/territoire/evenements/:id/annulation',
  ],
  [
    'src/label/candidature/slides/talk.story.test.ts',
    'a team without a council adds, orders, corrects and removes slides',
    'slide.restored',
  ],
  [
    'src/site/posts/publishing.story.test.ts',
    'posts are deleted, one or a selection, and come back as they were',
    '/actualites/gestion/liste/selection/retablissement',
    'post.restored',
  ],
  [
    'src/funding/exchanges/questionnaire.story.test.ts',
    'a questionnaire is prepared, answered across versions, read, copied',
    '/financements/appels/:slug/questionnaire restore',
  ],
  [
    'src/funding/in-kind/in-kind.story.test.ts',
    'a contribution is reversed once: it stays readable and counts no more',
    '/financements/nature/:id/contrepassation',
  ],
  [
    'src/funding/past/investments.story.test.ts',
    'investments imported by an earlier release are reopened together, and',
    '/financements/paiements/selection reouverture',
  ],
  [
    'src/funding/past/later-files.story.test.ts',
    'later files amend, pay and repay imported awards, and each import is',
    '/financements/enveloppes/:slug/imports/:id/annulation',
    'award.import_undone',
  ],
  [
    'src/funding/payments/bank.story.test.ts',
    'an order needs its condition, a second person, and the account that',
    '/financements/paiements/ordres/:id/annulation',
  ],
  [
    'src/funding/recoveries/recoveries.story.test.ts',
    'a recovery goes from its notice to receipts, a reversal and a',
    '/financements/ecritures/:id/contrepassation',
  ],
  [
    'src/funding/refusal-withdrawals/refusal-withdrawals.story.test.ts',
    'a refusal is withdrawn twice, then the award is amended, paid and',
    '/financements/dossiers/:id/retrait-refus',
  ],
  [
    'src/funding/refusal-withdrawals/refusal-withdrawals.story.test.ts',
    'the refusals of a selection are withdrawn together or not at all, and',
    '/financements/dossiers/selection/retrait-refus',
  ],
  [
    'src/jury/setup/grant-jury.story.test.ts',
    'a jury is set up in one submission, scores, is ranked, closed and',
    '/jurys/:kind/:call reopen',
  ],
  [
    'src/label/candidature/commitments/correction.story.test.ts',
    'a commitment is corrected and deleted freely in a draft, then with a',
    '/candidatures/:slug/dossier/engagements/:id/correction restored',
  ],
  [
    'src/label/candidature/council-note/council-note.story.test.ts',
    'the clerk takes what the lead sent, and reads nothing else of the note',
    '/candidatures/:slug/dossier/notes/:id/envoi/annulation',
  ],
  [
    'src/label/candidature/dossier/word/word-import.story.test.ts',
    'a whole Word file is shared by its headings, previewed, imported and',
    '/candidatures/:slug/dossier/word/:id/annulation',
  ],
  [
    'src/label/candidature/drafting/writing-together.story.test.ts',
    'an owner finds their questions and new comments, and neither changes',
    '/candidatures/:slug/dossier/questions/:key/commentaires reopened',
  ],
  [
    'src/label/candidature/plan/spreadsheet/spreadsheet.story.test.ts',
    'a pasted budget is previewed, imported once, updated and undone',
    '/candidatures/:slug/dossier/plan/import/suite undo',
    'plan_import.undone',
  ],
  [
    'src/label/elsewhere/external/external.story.test.ts',
    'nothing of an external call shows outside its team',
    '/candidatures/:slug/externe/restauration',
    'external_call.restored',
  ],
  [
    'src/label/elsewhere/past/corrections.story.test.ts',
    'past labels are imported after a preview, once, and the import is',
    '/labels/imports/:id/annulation',
  ],
  [
    'src/label/examination/scoring/jury-results.story.test.ts',
    'the office opens an opinion again with a reason; it counts again once',
    '/jury/:session/resultats/reouvertures',
  ],
  [
    'src/label/examination/site-visits/site-visit.story.test.ts',
    'a plan is refused for every reason at once; it changes until the eve',
    '/instruction/:slug/visites/:id/annulation',
  ],
  [
    'src/network/history/history.story.test.ts',
    'the office merges, separates, renames and names successors, and a',
    '/reseau/territoires/historique/:slug separate',
  ],
  [
    'src/network/territory/own-site.story.test.ts',
    'the office links a hosted territory to its own site, and undoes that',
    '/reseau/territoires separate',
  ],
  [
    'src/outreach/changes.story.test.ts',
    'applicants learn where and when, and a winner’s buyers that it is not',
    '/places/:slug/edition restore',
  ],
  [
    'src/outreach/corrections.story.test.ts',
    'hubs and competitions are corrected, withdrawn and restored, with a',
    '/international/hubs/decomptes/:id restored',
  ],
  [
    'src/outreach/delegation.story.test.ts',
    'winners get a profile, a stand and a questionnaire whose totals',
    '/international/missions/:slug/resultats/:id restored',
  ],
  [
    'src/outreach/outreach.story.test.ts',
    'a manager writes what their envelope funds, and the ledger counts its',
    '/international/concours/:slug/correction restored',
  ],
  [
    'src/outreach/review/calls.story.test.ts',
    'the office’s call forms a cohort, which keeps its address when its',
    '/places/:slug/dossiers/:id reopen',
  ],
  [
    'src/people/endings/endings.story.test.ts',
    'the last lead’s departure is announced, with their token and their',
    '/mandats/selection/retablissement',
  ],
  [
    'src/people/webhooks/webhooks.story.test.ts',
    'a lead adds, tests, edits, pauses and deletes a webhook; its secret',
    '/reglages/webhooks/:id/reactivation',
  ],
  [
    'src/register/team-table/columns/columns.story.test.ts',
    'a column is added, filled, published, filtered, retyped, removed and',
    '/territoire/colonnes/:number/restauration',
    'column.restored',
  ],
  [
    'src/register/community/contacts/contacts.story.test.ts',
    'a deletion is undone, or restored from the bin, until it is made',
    '/territoire/contacts/corbeille/selection/restauration',
  ],
  [
    'src/register/imports/discovery/discovery.story.test.ts',
    'an offline server takes a file; a dismissed proposal stays dismissed',
    'findings.undone',
  ],
  [
    'src/register/imports/discovery/discovery.story.test.ts',
    'one switch fills the proposals, through paging, a 429, an outage',
    '/territoire/a-traiter undo',
  ],
  [
    'src/register/actors/duplicates/purchase.story.test.ts',
    'a merge of two SIRENs stored by an earlier release is repaired',
    'kept_values.restored',
  ],
  [
    'src/register/directory/follow-ups/follow-ups.story.test.ts',
    'a follow-up is planned in the panel, then logged, postponed and',
    '/territoire/acteurs undo',
    '/territoire/rappels undo',
  ],
  [
    'src/register/actors/matching/match.story.test.ts',
    'a decision is undone: the SIREN goes, the question is open, and the',
    '/acteurs/rapprochements/decisions/:id/annulation',
    'decision.undone',
  ],
  [
    'src/register/actors/matching/selection.story.test.ts',
    'the team accepts or refuses a page of proposals in one action, and',
    '/acteurs/rapprochements/decisions/annulation',
  ],
  [
    'src/register/for-companies/needs/needs.story.test.ts',
    'the team sets needs in the panel and for a selection; undo, export',
    '/acteurs/:slug undo',
  ],
  [
    'src/register/observatory/settings/taxonomy.story.test.ts',
    'sectors filed under industry are merged, refiled and restored',
    '/territoire/taxonomie restore',
    'sectors.restored',
  ],
  [
    'src/register/for-companies/submissions/submissions.story.test.ts',
    'a company asks to be listed; the team accepts, undoes, attaches or',
    'submissions.undone',
  ],
  [
    'src/register/for-companies/survey/survey.story.test.ts',
    'a company answers on one page; the team accepts, undoes and exports',
    '/territoire/enquetes/:id/reponses/annulation',
    'survey.decision_undone',
  ],
  [
    'src/register/team-table/table/table.story.test.ts',
    'without scripts: filters, columns, views, exports, bulk actions and',
    '/territoire/archives/selection/restauration',
    '/territoire/acteurs/annulation',
  ],
  [
    'src/register/actors/updates/claim.story.test.ts',
    'an actor corrects its profile: link, old beside new, answer field by',
    'correction.undone',
  ],
  [
    'src/register/actors/updates/review.story.test.ts',
    'the team lists what is old, by kind, confirms one with what it looked',
    '/acteurs/:slug/confirmation/annulation',
  ],
  [
    'src/site/health/restore.story.test.ts',
    'a site restored at another address sends only sign-in links until it',
    '/site/etat/restauration',
    'backup.restored',
  ],
  [
    'src/site/posts/images.story.test.ts',
    'a draft takes an image, which is public only while its post is',
    '/actualites/:slug/republier',
  ],
  [
    'test/stories/accelerators.test.ts',
    'two accelerators are followed for five years',
    '/financements/dossiers/:id/reouverture',
  ],
  [
    'test/stories/crossed-decisions/people.test.ts',
    'a decision about a person holds, and reaches nobody else',
    'contacts.undone',
  ],
];

/** Each test sends the same file again. */
export const repeatedElsewhere: readonly Exemption[] = [
  [
    'src/council/member-import/import.story.test.ts',
    'a list with communes, functions and substitutes is imported, exported',
    '/conseil/membres/import',
    '/conseil/membres/renouvellement/confirmation import',
    'members.imported',
  ],
  [
    'src/funding/past/past.story.test.ts',
    'past awards are imported once, undone, imported again, and their',
    '/financements/enveloppes/:slug/imports',
    'award.imported',
  ],
  [
    'src/funding/payments/bank.story.test.ts',
    'orders leave in one file, and the bank’s statement pays each of them',
    '/financements/releves/depot',
  ],
  [
    'src/label/candidature/dossier/word/word-import.story.test.ts',
    'Totem’s own DOCX comes back with its corrections only',
    '/candidatures/:slug/dossier/word',
  ],
  [
    'src/label/candidature/plan/spreadsheet/spreadsheet.story.test.ts',
    'a pasted budget is previewed, imported once, updated and undone',
    '/candidatures/:slug/dossier/plan/import',
    'plan.imported',
  ],
  [
    'src/label/elsewhere/import/import.story.test.ts',
    'a second upload changes nothing',
    '/candidatures/import',
    'dossier.imported',
  ],
  [
    'src/label/elsewhere/past/corrections.story.test.ts',
    'past labels are imported after a preview, once, and the import is',
    '/labels/imports',
  ],
  [
    'src/register/imports/discovery/discovery.story.test.ts',
    'an offline server takes a file; a dismissed proposal stays dismissed',
    '/territoire/propositions/import',
    'findings.imported',
  ],
  [
    'test/stories/accelerators.test.ts',
    'the example’s accelerator shows its startups, and can replace its list',
    '/financements/dossiers/:id/start-up/apercu import',
  ],
];
