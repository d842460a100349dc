// How much ordinary pages slow down while a survey's mail is queued (target: 5). Option: CONTACTS (2000).
import assert from 'node:assert/strict';
import { invitationWords } from '#register/for-companies/survey/messages.ts';
import { startApp } from '../test/browser/start-app.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../test/harness/import-steps.ts';
import { createSurvey } from '../test/harness/survey-steps.ts';
import { nameOf } from './import-file.ts';
import { signIn } from './pages-readers.ts';
import { ordinary, slowdown } from './pages-timing.ts';

const contacts = Number(process.env['CONTACTS'] ?? 2000);

/** Ordinary pages while a survey's invitations, then its reminders, are queued on the embedded database. Variable: CONTACTS. */
export async function benchCampaign(say: (line: string) => void): Promise<void> {
  const app = await startApp({ timeoutMs: 300_000 });
  try {
    const site = await signIn(app.url);
    const lead = site('territory_lead');
    const rows = Array.from(
      { length: contacts },
      (_one, rank) => `${nameOf(rank)};PME;contact@e${rank}.invalid`,
    );
    const columns = await sendOwnFile(lead, ['Nom;Type;E-mail', ...rows].join('\n'));
    await confirmImport(lead, await checkColumns(lead, columns));
    const survey = await createSurvey(lead);
    say(
      `campaign, embedded, ${contacts} contacts: ${ordinary.length} ordinary pages, against the same alone`,
    );
    const forms = {
      invitations: '/territoire/acteurs/selection/enquete?selection=tout',
      reminders: `${survey}/invitations/relance?selection=tout`,
    };
    for (const [kind, path] of Object.entries(forms)) {
      const { action, fields } = (await lead.get(path)).form(invitationWords.send.fr);
      const { text, seconds } = await slowdown(site, async () => {
        const answer = await lead.raw(action, { method: 'POST', body: new URLSearchParams(fields) });
        const queued = Number(/envoyes=(\d+)/.exec(answer.headers.get('location') ?? '')?.[1]);
        assert.ok(queued >= contacts, `${queued} ${kind} were queued`);
      });
      say(`  ${kind}: ${text}; queueing took ${seconds} s`);
    }
  } finally {
    await app.stop();
  }
}
