// A champion's own page: its picture and its badge, then the proof.
import type { ComponentChildren } from 'preact';
import { ChampionPicture, pictureAddress } from '#champions/parts.tsx';
import { type Cohort, type CohortMember, findCohort } from '#champions/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { page } from '#kit/ui/page.tsx';
import { previewSize } from '#kit/ui/preview-image.ts';
import { readHolder } from './addresses.rules.ts';
import { championWords } from './champion.messages.ts';

interface Champion {
  readonly visit: Visit;
  readonly cohort: Cohort;
  readonly member: CohortMember;
}

/** Null unless this holder is a public member of a cohort in force. */
export async function findChampion(visit: Visit, name: string): Promise<Champion | null> {
  const holder = readHolder(name);
  if (holder?.kind !== 'cohort') return null;
  const cohort = await findCohort(visit.ctx, holder.source);
  const member = cohort?.members.find((one) => one.slug === holder.actor);
  return cohort && member ? { visit, cohort, member } : null;
}

export function championPage(
  champion: Champion,
  { badge, proof }: Readonly<Record<'badge' | 'proof', ComponentChildren>>,
): Response {
  const { visit, cohort, member } = champion;
  const { ctx, lang, site } = visit;
  const w = inLang(championWords, lang);
  const picture = pictureAddress(champion);
  const description = w.subject(cohort.owner.name, member.name, cohort.title[lang]);
  return page(visit, {
    title: member.name,
    description,
    image: { ...previewSize, url: site.publicUrl + picture, type: 'image/png', alt: description },
    heading: { kicker: cohort.title[lang] },
    body: (
      <>
        <div class="stack">
          <ChampionPicture {...champion} />
          <p class="row no-print">
            <a class="button" href={picture} download={`${member.slug}.png`}>
              {w.download}
            </a>
            {hasArea(ctx, 'champions') && (
              <a href={visit.href(`/champions?cohort=${cohort.slug}`)}>{w.seeCohort}</a>
            )}
          </p>
        </div>
        {badge}
        {proof && (
          <Fold title={w.proof} compact>
            {proof}
          </Fold>
        )}
      </>
    ),
  });
}
