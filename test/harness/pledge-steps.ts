import { outsideVoteWords } from '#label/candidature/team/outside-vote.messages.ts';
import type { SeenPage, Visitor } from './visitor.ts';

/** Enters a pledge of money in the dossier at `base`, `/candidatures/<slug>`. */
export async function enterPledge(
  team: Visitor,
  base: string,
  pledge: { owner: string; wording: string; amount?: string },
): Promise<void> {
  (
    await team.post(`${base}/dossier/engagements`, { ...pledge, kind: 'cash', once: crypto.randomUUID() })
  ).withStatus(200);
}

/** Records the signed resolution of a council that does not use Totem. */
export async function recordResolution(
  team: Visitor,
  base: string,
  vote: { assembly: string; number: string; outcome?: string; date?: string },
): Promise<SeenPage> {
  const form = (await team.get(`${base}/dossier/deliberations`)).form(outsideVoteWords.save);
  const files = new File([`%PDF-1.7\n% ${vote.number}\n%%EOF\n`], 'vote.pdf');
  return (
    await team.send(form, { object: 'Soutien', date: '2026-11-01', outcome: 'adopted', ...vote, files })
  ).withStatus(200);
}
