import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { citation } from '../core/wording.rules.ts';
import { semesterNames } from '../law/profile.messages.ts';
import type { SemesterState } from '../law/semester.rules.ts';
import { videoWords } from './messages.ts';
import type { SemesterFound } from './semester.queries.ts';

const kinds: Readonly<Record<SemesterState, 'info' | 'success' | 'warning' | 'error'>> = {
  met: 'success',
  announced: 'info',
  due: 'warning',
  too_late: 'error',
  missed: 'error',
};

/** Before a sitting by video is convened: where the sitting in one place of the semester stands (L5211-11-1 CGCT). */
export function SemesterNotice({ visit, found }: { visit: Visit; found: SemesterFound | null }) {
  if (found === null) return null;
  const w = inLang(videoWords, visit.lang);
  const { answer, rule } = found;
  const ended = answer.endedWithout;
  const colon = visit.lang === 'fr' ? ' : ' : ': ';
  return (
    <section class="stack" aria-labelledby="semester">
      <h2 id="semester">{w.semesterTitle}</h2>
      {ended && <Notice kind="error" text={w.endedWithout(ended.from, ended.to)} />}
      <Notice kind={kinds[answer.state]} text={w.semester(answer)} />
      <p>
        {w.reading}
        {colon}
        {semesterNames[answer.reading][visit.lang]} <span class="badge">{w.inferred}</span>{' '}
        <small class="nowrap">({citation(rule.article ?? '', visit.lang)})</small>{' '}
        <a href={visit.href('/conseil/regles/semestre')}>{w.semesterRules}</a>
      </p>
    </section>
  );
}
