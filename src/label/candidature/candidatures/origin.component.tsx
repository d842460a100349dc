import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { originWords } from '../../core/origin.messages.ts';
import { dossierOrigin } from './origin.queries.ts';
import type { Candidature } from './queries.ts';

/** Where an imported dossier comes from, and whether that was verified. */
export async function originNotice(visit: Visit, candidature: Candidature, by: Date): Promise<VNode | null> {
  const origin = await dossierOrigin(visit, candidature, by);
  if (!origin) return null;
  const w = inLang(originWords, visit.lang);
  const text = `${w.importedFrom(origin.url)} ${w[origin.check]}`;
  return origin.check === 'confirmed' ? <p>{text}</p> : <Notice kind="warning" text={text} />;
}
