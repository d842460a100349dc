import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { insideOrganisation } from '../assemblies/closed-doors.rules.ts';
import { findRules } from '../assemblies/profile.queries.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { capitalised, citation } from '../core/wording.rules.ts';
import { datedLawWords } from '../law/dated-law.messages.ts';
import {
  budgetRule,
  copiesRule,
  exemptBodiesRule,
  maternityRule,
  representativesRule,
  severalMandatesRule,
  smallCommuneRule,
} from '../law/dated-law.rules.ts';
import {
  markWords,
  noticeTitles,
  profileWords,
  type RuleName,
  ruleSections,
  ruleWords,
} from '../law/profile.messages.ts';
import type { NoticeType, Profile, ProfileName, ProfileRules, Sourced } from '../law/profile.rules.ts';
import { profiles, rulesOf } from '../law/profiles.rules.ts';
import { memberWords } from '../members/messages.ts';
import { videoWords } from '../video/messages.ts';

export interface RuleCardProps {
  readonly visit: Pick<Visit, 'lang'>;
  readonly title: string;
  readonly value: string;
  readonly rule: Sourced;
}

const tones = { L: 'success', S: 'info', D: 'info', I: 'warning' } as const;

/** One rule: its value, what it says, the article and the mark; for an inference, why it is one. */
export function RuleCard({ visit, title, value, rule }: RuleCardProps) {
  const { lang } = visit;
  const w = inLang(profileWords, lang);
  const colon = lang === 'fr' ? '\u00a0: ' : ': ';
  return (
    <li class="card">
      <h3 class="card-title">{title}</h3>
      <p>
        <strong>{value}</strong>
      </p>
      <p>{capitalised(rule.says[lang])}.</p>
      <p>
        <small>
          {rule.article === null ? capitalised(w.noArticle) : citation(rule.article, lang)}{' '}
          <span class="badge" data-tone={tones[rule.mark]}>
            {markWords[rule.mark][lang]}
          </span>
        </small>
      </p>
      {rule.mark === 'I' && (
        <p class="muted">
          <small>
            {w.why}
            {colon}
            {rule.why[lang]}.
          </small>
        </p>
      )}
    </li>
  );
}

/** GET /conseil/regles?assemblee=: the rules that this assembly applies, each with its article and where it comes from. */
export const showRules: Screen = async (visit) => {
  const slug = visit.url.searchParams.get('assemblee');
  const organisationId = insideOrganisation(visit.viewer);
  const found = await findRules(visit.ctx, { organisationId, slug });
  if (found === null && slug !== null) throw new Stop('NOT_FOUND');
  const w = inLang(profileWords, visit.lang);
  const profile = profiles[found?.profile ?? 'common'];
  const rules = found?.rules ?? rulesOf('common', null);
  const inferred = [
    ...Object.values(profile.notice),
    profile.secondRecallsQuorum,
    ...Object.values(rules),
  ].filter((rule) => rule.mark === 'I');
  return page(visit, {
    title: w.title,
    description: w.description,
    crumbs: [{ path: '/conseil', label: memberWords.council[visit.lang] }],
    heading: {
      kicker: (
        <>
          {w.regime}
          {visit.lang === 'fr' ? '\u00a0: ' : ': '}
          {profile.name[visit.lang]}
        </>
      ),
      lead: w.lead(found?.assembly.name ?? w.theCommonLaw),
    },
    body: (
      <>
        {found === null && <p>{w.noAssembly}</p>}
        {inferred.length > 0 && <p>{w.inferred(inferred.length)}</p>}
        <Convening visit={visit} profile={profile} />
        {ruleSections.map((section) => (
          <section key={section.title.en} class="stack" data-gap="small">
            <h2>{section.title[visit.lang]}</h2>
            <ul class="cards">
              {section.rules.map((name) => (
                <OneRule key={name} visit={visit} rules={rules} name={name} />
              ))}
            </ul>
          </section>
        ))}
        <DatedRules visit={visit} profile={found?.profile ?? 'common'} />
        {found !== null &&
          rules.semester.value !== 'not_asked' &&
          mayWithAny(
            visit.viewer,
            convocationPermissions,
            'semester.choose',
            found.assembly.organisationId,
          ) && (
            <p>
              <a class="button" data-kind="secondary" href={visit.href('/conseil/regles/semestre')}>
                {videoWords.chooseTitle[visit.lang]}
              </a>
            </p>
          )}
        <p class="muted">{w.check}</p>
      </>
    ),
  });
};

function OneRule<Name extends RuleName>({
  visit,
  rules,
  name,
}: {
  visit: Visit;
  rules: ProfileRules;
  name: Name;
}) {
  const words = ruleWords[name];
  const value = words.value(rules[name].value)[visit.lang];
  return <RuleCard visit={visit} title={words.title[visit.lang]} value={value} rule={rules[name]} />;
}

function DatedRules({ visit, profile }: { visit: Visit; profile: ProfileName }) {
  if (profile === 'association') return null;
  const w = inLang(datedLawWords, visit.lang);
  const today = civilDay(visit.ctx.now());
  const rules = [
    [w.representatives, representativesRule(profile, today)],
    [w.severalMandates, severalMandatesRule(profile, today)],
    [w.exemptBodies, exemptBodiesRule(profile, today)],
    [w.maternity, maternityRule(today)],
    [w.budget, budgetRule(profile, today)],
    [w.note, profile === 'commune_under_3500' ? smallCommuneRule : null],
    [w.copies, copiesRule(profile, today)],
  ] as const;
  return (
    <section class="stack" data-gap="small">
      <h2>{w.title}</h2>
      <p>{w.lead}</p>
      <ul class="cards">
        {rules.map(
          ([title, rule]) =>
            rule && (
              <RuleCard
                key={title}
                visit={visit}
                title={title}
                value={rule.since ? w.since(formatPartialDate(rule.since, visit.lang)) : w.inForce}
                rule={rule}
              />
            ),
        )}
      </ul>
    </section>
  );
}

const kinds: readonly NoticeType[] = ['first', 'urgent', 'second'];

function Convening({ visit, profile }: { visit: Visit; profile: Profile }) {
  const w = inLang(profileWords, visit.lang);
  const recall = profile.secondRecallsQuorum;
  return (
    <section class="stack" data-gap="small">
      <h2>{w.convene}</h2>
      <ul class="cards">
        {kinds.map((kind) => {
          const rule = profile.notice[kind];
          const title = noticeTitles[kind][visit.lang];
          return (
            <RuleCard
              key={kind}
              visit={visit}
              title={title}
              value={w.clearDays(rule.clearDays)}
              rule={rule}
            />
          );
        })}
        <RuleCard
          visit={visit}
          title={w.recall}
          value={recall.value === 'must' ? w.must : w.notAsked}
          rule={recall}
        />
      </ul>
    </section>
  );
}
