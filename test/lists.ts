// The fixed lists of test files. A line that ends with a slash or a dash stands for every file that starts with it.

/** The stories of `npm test`: a main path of each module, on the embedded database. */
export const quickStories: readonly string[] = [
  'src/app/api/v1/actors.story.test.ts',
  'src/champions/showcase/showcase.story.test.ts',
  'src/cli/commands/register-import.story.test.ts',
  'src/company/people/people.story.test.ts',
  'src/council/deliberations/deliberation.story.test.ts',
  'src/events/invitations/invitations.story.test.ts',
  'src/evidence/evidence.story.test.ts',
  'src/funding/payments/bank.story.test.ts',
  'src/intake/letters/letters.story.test.ts',
  'src/journal/journal.story.test.ts',
  'src/jury/setup/ready-grid.story.test.ts',
  'src/kit/db/schema-files.story.test.ts',
  'src/label/examination/decisions/decision.story.test.ts',
  'src/network/national/network.story.test.ts',
  'src/opendata/opendata.story.test.ts',
  'src/outreach/hubs/hubs.story.test.ts',
  'src/people/sign-in/sign-in.story.test.ts',
  'src/proof/thread/thread.story.test.ts',
  'src/register/imports/import.story.test.ts',
  'src/reports/once-public.story.test.ts',
  'src/results/programme/programme.story.test.ts',
  'src/sirene/directory/search.story.test.ts',
  'src/site/site.story.test.ts',
];

/** The longest checks and rules, which `npm test` leaves to `npm run test:rest`. */
export const longRules: readonly string[] = [
  'test/checks/test-only-code.test.ts',
  'src/app/prepared-places/',
  'src/funding/past/planner.test.ts',
  'src/kit/db/pglite-disk.test.ts',
  'src/kit/editor/files.test.ts',
  'src/kit/files/zip-stream.test.ts',
  'src/kit/pdf/pdf.test.ts',
  'src/kit/pdf/photo-upload.test.ts',
  'src/kit/tables/properties.test.ts',
  'src/label/candidature/dossier/word/damaged-files.test.ts',
  'src/label/candidature/dossier/word/round-trip.test.ts',
  'src/sirene/matching/match-rows.command.test.ts',
  'src/sirene/stock/stock-file.gateway.test.ts',
];

/** The stories of what differs between the two databases: the drivers, long transactions, backups and the text search. */
export const embeddedStories: readonly string[] = [
  'src/app/data.story.test.ts',
  'src/cli/',
  'src/council/votes/secrecy.story.test.ts',
  'src/kit/db/',
  'src/kit/jobs/',
  'src/register/imports/long-import.story.test.ts',
  'src/sirene/stock/import.story.test.ts',
  'src/site/posts/',
  'test/stories/backup-files.test.ts',
];

/** Slow files, each with the tests of `.ci/run` that check its main rules. */
export const coveredBy: Readonly<Record<string, string>> = {
  'test/browser/champions.test.ts': 'test/stories/champions.test.ts',
  'test/browser/debate.test.ts': 'src/council/debate/',
  'test/browser/editor-pastes.test.ts': 'test/browser/form-fields.test.ts',
  'test/browser/grid.test.ts': 'test/smoke/grid.test.ts',
  'test/browser/live-connection.test.ts': 'test/browser/live-page.test.ts',
  'test/browser/match-review.test.ts': 'src/register/actors/matching/',
  'test/browser/nomination.test.ts': 'src/council/nominations/',
  'test/browser/role-cards.test.ts': 'src/app/example-story/',
  'test/browser/substitutes.test.ts': 'src/council/members/',
  'test/browser/support-campaign.test.ts': 'src/intake/letters/',
  'test/browser/trade-show.test.ts': 'src/outreach/show.story.test.ts',
  'test/browser/two-founders.test.ts': 'test/browser/company-journey.test.ts',
  'test/browser/whole-sitting-keyboard.test.ts': 'test/browser/sitting-live.test.ts',
  'test/crash/kill9-move.test.ts': 'test/upgrade/b9f855037-example.test.ts',
  'test/crash/kill9.test.ts': 'test/crash/kill9-voting.test.ts',
};

/** Left to `npm run test:all`, so that `.ci/run` ends within an hour, even on a slow host. */
export const slowFiles: readonly string[] = [
  ...Object.keys(coveredBy),
  // The oldest and the newest release stay, and the oldest goes through every migration.
  'test/upgrade/bd009a60-',
  'test/upgrade/27228120-',
  'test/upgrade/b8768ae6-',
  'test/upgrade/d53429cc-',
  'test/upgrade/99730aa7-',
  'test/upgrade/7153cd828-',
  'test/upgrade/dca61ab00-',
  'test/upgrade/c2007be21-',
  'test/upgrade/88e26ce64-',
  'test/upgrade/texts.test.ts',
  // Its checks of every form take about a sixth of the stories' time. Strangers still send each form.
  'test/write-leaks/forms.test.ts',
  'test/journey/',
  'test/browser/claim.test.ts',
  'test/browser/competition-journey.test.ts',
  'test/browser/convocation.test.ts',
  'test/browser/dashboard.test.ts',
  'test/browser/delegation.test.ts',
  'test/browser/duplicates.test.ts',
  'test/browser/every-page.test.ts',
  'test/browser/example-rebuilt.test.ts',
  'test/browser/filing.test.ts',
  'test/browser/funding.test.ts',
  'test/browser/funding-journey.test.ts',
  'test/browser/grant-call-journey.test.ts',
  'test/browser/journey-keyboard.test.ts',
  'test/browser/records.test.ts',
  'test/browser/register-views.test.ts',
  'test/browser/territory-year.test.ts',
  'test/browser/wave-2014.test.ts',
  'test/browser/webkit-and-firefox.test.ts',
  'test/browser/whole-sitting.test.ts',
  'test/browser/workspace.test.ts',
  'test/commands/automatic-backups.test.ts',
  'test/commands/backup.test.ts',
  'test/commands/backup-manual.test.ts',
  'test/commands/dev.test.ts',
  'test/commands/hosting.test.ts',
  'test/commands/restore-drill.test.ts',
  'test/commands/restore-small-server.test.ts',
  'test/commands/restore-withdrawals.test.ts',
  'test/crash/kill9-import.test.ts',
  'test/crash/kill9-mailing.test.ts',
  'test/crash/kill9-secret-vote.test.ts',
];

export function isListed(list: readonly string[], file: string): boolean {
  return list.some((start) => file.startsWith(start));
}
