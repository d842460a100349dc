import type { VNode } from 'preact';
import { citedDeliberations } from '#council/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { labelStarts, listCandidatures, publicCommitments } from '#label/public.ts';
import { siteLink } from '../model/member.rules.ts';
import { cardWords } from './application-cards.messages.ts';
import { checkedLabel } from './label.queries.ts';
import { hasOwnProgress } from './progress.queries.ts';

interface Card {
  readonly href: string;
  readonly title: string;
  readonly text: string;
}

/** Of the territory's last label, or else of its last public application. */
async function cardsHere(visit: Visit, territoryId: string): Promise<Card[]> {
  const { ctx, lang } = visit;
  if (!isOffered(ctx, { path: '/candidatures' })) return [];
  const w = inLang(cardWords, lang);
  const own = (await listCandidatures(ctx)).filter(
    (one) => one.organisationId === territoryId && one.standing !== 'rehearsal' && one.state !== 'abandoned',
  );
  const label = (await labelStarts(ctx)).findLast((one) => one.organisationId === territoryId);
  const application = own.find((one) => one.slug === label?.slug) ?? own.at(-1);
  if (!application) return [];
  const href = visit.href(`/candidatures/${application.slug}`);
  const votes = await citedDeliberations(ctx, `label/candidature/${application.id}`);
  const vote = votes.find((one) => one.standing !== 'rehearsal')?.wording[lang];
  const pledges = (await publicCommitments(ctx, civilDay(ctx.now()))).get(application.slug)?.length ?? 0;
  const cards: Card[] = [{ href, title: w.application, text: application.title[lang] }];
  if (vote)
    cards.push({
      href: `${href}#council-support`,
      title: w.vote,
      text: vote.charAt(0).toUpperCase() + vote.slice(1),
    });
  if (pledges > 0)
    cards.push({ href: `${href}#commitments`, title: w.pledges, text: w.pledgeCount(pledges) });
  return cards;
}

/** On a territory's own site the application is private: its public page is the office's. */
async function cardsAtOffice({ ctx, lang }: Visit, territoryId: string): Promise<Card[] | null> {
  const label = await checkedLabel(ctx, territoryId);
  if (!label) return null;
  const w = inLang(cardWords, lang);
  const href = siteLink(label.url, `/candidatures/${encodeURIComponent(label.slug)}`, lang);
  return [
    { href, title: w.application, text: label.title[lang] },
    { href: `${href}#council-support`, title: w.vote, text: w.atOffice },
    { href: `${href}#commitments`, title: w.pledges, text: w.atOffice },
  ];
}

/** For the territory's page: links to its application, the council's vote, the pledges and the results. */
export async function applicationCards(visit: Visit): Promise<VNode | null> {
  const id = visit.ctx.territory?.id;
  if (id === undefined) return null;
  const w = inLang(cardWords, visit.lang);
  const cards = (await cardsAtOffice(visit, id)) ?? (await cardsHere(visit, id));
  if (await hasOwnProgress(visit.ctx, id))
    cards.push({ href: visit.href('/territoire/resultats'), title: w.results, text: w.resultsHint });
  if (cards.length === 0) return null;
  return (
    <nav aria-label={w.title}>
      <ul class="figures" data-kind="amounts">
        {cards.map(({ href, title, text }) => (
          <li key={href} class="card">
            <strong class="card-title">
              <a href={href}>{title}</a>
            </strong>
            <p>{text}</p>
          </li>
        ))}
      </ul>
    </nav>
  );
}
