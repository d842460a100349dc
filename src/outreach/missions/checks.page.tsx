// What a team should fix before it sends a mission's link, booklet or press kit.
import type { VNode } from 'preact';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { withWordsLeftOut } from '#kit/pdf/handout.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { invitationPickPath, needText, registerPermissions, someLackAccess } from '#register/public.ts';
import { missionPath, outreachPermissions, pressPath } from '../core/access.rules.ts';
import { type MissionPlan, mayStillRun } from '../core/model.rules.ts';
import { isPressEnglishOutdated, readPressSettings } from '../press/queries.ts';
import type { Delegation } from './delegation.component.tsx';
import { checkWords } from './delegation.messages.ts';
import { outdatedEnglish } from './english.queries.ts';
import { listMissions } from './queries.ts';

interface Fix {
  readonly path: string;
  readonly label: string;
}

const editPages = { name: 'modification', intro: 'modification?saisie=page' } as const;

async function englishFixes({ ctx, lang }: Visit, mission: MissionPlan): Promise<Fix[]> {
  return (await outdatedEnglish(ctx, mission.slug)).map((text) => ({
    path: `${missionPath(mission)}/${editPages[text]}`,
    label: checkWords[text][lang](mission.name.fr),
  }));
}

/** For the page of translations: the outdated English of the territory's missions and press kit. */
export async function outdatedTranslations(visit: Visit): Promise<Fix[]> {
  const { ctx, lang } = visit;
  const fixes: Fix[] = [];
  for (const mission of await listMissions(ctx))
    if (mission.owner && mission.owner.id === ctx.territory?.id)
      fixes.push(...(await englishFixes(visit, mission)));
  if (await isPressEnglishOutdated(ctx))
    fixes.push({ path: `${pressPath}/modifier`, label: checkWords.pressIntro[lang] });
  return fixes;
}

async function pressFixes({ ctx, lang, viewer }: Visit, { owner }: MissionPlan): Promise<Fix[]> {
  if (!owner || !mayWithAny(viewer, outreachPermissions, 'press.edit', owner.id)) return [];
  const reader = { db: ctx.db, territory: owner };
  const labels = [
    ...((await readPressSettings(reader)).email ? [] : [checkWords.pressContact]),
    ...((await isPressEnglishOutdated(reader)) ? [checkWords.pressIntro] : []),
  ];
  const path = scopedPath('territory', owner, `${pressPath}/modifier`);
  return labels.map((label) => ({ path, label: label[lang] }));
}

/** Until the mission ends, for the team whose companies cannot yet see their trip. */
export async function invitationOffer({ visit, mission, cards }: Delegation): Promise<VNode | null> {
  const { ctx, lang, viewer } = visit;
  const { owner, slug, standing, endsOn } = mission;
  if (!owner || standing === 'rehearsal' || endsOn < civilDay(ctx.now())) return null;
  if (!mayWithAny(viewer, registerPermissions, 'actor.edit', owner.id)) return null;
  if (!isOffered(ctx, { path: invitationPickPath })) return null;
  const ids = cards.flatMap(({ listing }) => (listing?.territory.id === owner.id ? listing.id : []));
  if (!(await someLackAccess({ ...ctx, territory: owner }, ids))) return null;
  const path = scopedPath('territory', owner, invitationPickPath);
  return (
    <p>
      {checkWords.noAccess[lang]}{' '}
      <a href={addressIn(lang, `${path}?selection=tout&delegation=${slug}`)}>{checkWords.invite[lang]}</a>
    </p>
  );
}

async function namesWithoutFont({ visit: { lang }, mission, cards }: Delegation): Promise<string[]> {
  const { name, intro, city } = mission;
  const printed = [
    { name: name[lang], texts: [name.fr, name.en, intro?.fr, intro?.en, city] },
    ...cards.map((card) => ({
      name: card.name,
      texts: [
        card.name,
        card.stand,
        card.actor?.summary.fr,
        card.actor?.summary.en,
        ...card.needs.map((need) => needText(need, lang)),
      ],
    })),
  ];
  const incomplete = await withWordsLeftOut(printed.map((one) => ({ ...one, text: one.texts.join(' ') })));
  return incomplete.map((one) => one.name);
}

/** For whoever runs the mission. */
export async function checksNotice(delegation: Delegation): Promise<VNode | null> {
  const { visit, mission, cards } = delegation;
  const w = inLang(checkWords, visit.lang);
  const fixes = [
    ...(await englishFixes(visit, mission)),
    ...(cards.length > 0 ? await pressFixes(visit, mission) : []),
  ];
  const names = await namesWithoutFont(delegation);
  const unlisted = mayStillRun(mission, civilDay(visit.ctx.now())) ? cards.filter((one) => !one.actor) : [];
  if (fixes.length + names.length + unlisted.length === 0) return null;
  return (
    <Notice kind="warning" text={w.title}>
      {fixes.map(({ path, label }) => (
        <p key={label}>
          <a href={addressIn(visit.lang, path)}>{label}</a>
        </p>
      ))}
      {unlisted.length > 0 && <p>{w.noRequests(unlisted.map((one) => one.name).join(', '))}</p>}
      {names.length > 0 && <p>{w.noFont(names.join(', '))}</p>}
    </Notice>
  );
}
