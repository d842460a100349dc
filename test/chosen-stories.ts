// The story files whose first story `npm test` runs: a few main paths of each module. CI runs all the others.

const byModule: Readonly<Record<string, readonly string[]>> = {
  app: ['api/v1/actors', 'data', 'home'],
  champions: ['selection', 'showcase/showcase'],
  cli: ['commands/register-import', 'http-server'],
  company: ['home/home', 'people/people'],
  council: ['convocations/convocation', 'deliberations/deliberation', 'votes/secrecy'],
  events: ['events', 'invitations/invitations'],
  evidence: ['evidence', 'writes'],
  funding: ['applicants/applying', 'awards/grants', 'payments/bank'],
  intake: ['drafts/drafts', 'letters/letters'],
  journal: ['checkpoints/checkpoint', 'journal', 'once'],
  jury: ['setup/grant-jury', 'setup/ready-grid'],
  kit: ['db/schema-files', 'forms/forms', 'jobs/jobs'],
  label: ['decisions/decision', 'filing/label-filing', 'scoring/jury-results'],
  network: ['national/network', 'summary/summary'],
  opendata: ['opendata', 'scoped-files'],
  outreach: ['hubs/hubs', 'outreach'],
  people: ['mandates/mandates', 'outbox/outbox', 'sign-in/sign-in'],
  proof: ['credentials/credentials', 'thread/thread'],
  register: ['directory/list', 'editing/editing', 'imports/import', 'table/table'],
  reports: ['once-public', 'reports'],
  results: ['programme/programme', 'territory/territory'],
  sirene: ['directory/search', 'stock/import'],
  site: ['settings/set-up', 'site'],
};

export const chosenStoryFiles: readonly string[] = Object.entries(byModule).flatMap(([module, names]) =>
  names.map((name) => `src/${module}/${name}.story.test.ts`),
);
