import type { VNode } from 'preact';
import { civilDay } from '#kit/dates/instant.ts';
import type { ChosenCompany, SinceTitle } from '#kit/http/label-results.ts';
import type { Visit } from '#kit/http/visit.ts';
import { JobsSince } from '#register/parts.tsx';
import { type ComparedCompany, comparedSince, countedOnce, publicEmployers } from '#register/public.ts';
import { siteLink } from '../model/member.rules.ts';
import { employersElsewhere } from './employers.queries.ts';

/** The jobs of these companies since each was first chosen, whether this site lists them or another of its network. */
export async function jobsSince(
  visit: Visit,
  title: SinceTitle,
  chosen: readonly ChosenCompany[],
): Promise<VNode | null> {
  if (chosen.length === 0) return null;
  const { ctx, lang } = visit;
  const today = civilDay(ctx.now());
  const here = await publicEmployers(
    ctx,
    chosen.flatMap((one) => one.slug ?? []),
    chosen.flatMap((one) => one.siren ?? []),
  );
  const elsewhere = await employersElsewhere(
    ctx,
    chosen.filter((one) => !one.slug),
  );
  const links = new Map<string, string>();
  const companies = new Map<string, ComparedCompany>();
  for (const { id, slug, siren, url, day, knownOn } of chosen.toSorted((a, b) =>
    a.day.localeCompare(b.day),
  )) {
    const local = slug ? here.bySlug.get(slug) : here.bySiren.get(siren ?? '');
    const remote = slug ? undefined : elsewhere.get(siren ?? url ?? '');
    const listings = [...(local ?? []), ...(remote ?? [])];
    const key = listings[0]?.siren ?? siren ?? local?.[0]?.slug ?? id;
    const isCompany = listings.length === 0 || listings.some((one) => one.isCompany);
    if (companies.has(key) || !isCompany) continue;
    const [own, other] = [local?.find((one) => one.isListed), remote?.[0]];
    if (own) links.set(key, visit.href(`/acteurs/${own.slug}`));
    else if (other?.site) links.set(key, siteLink(other.site, `/acteurs/${other.slug}`, lang));
    const compared = (listings.length > 0 ? listings : [null]).map((one) =>
      comparedSince(one, { day, knownOn, today }),
    );
    // Two sites may use one slug, so the key stands in for it.
    companies.set(key, { ...compared.reduce(countedOnce), slug: key });
  }
  return (
    <JobsSince
      visit={visit}
      title={title}
      companies={[...companies.values()]}
      hrefOf={(key) => links.get(key) ?? null}
    />
  );
}
