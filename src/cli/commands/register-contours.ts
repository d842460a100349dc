import { readFile, stat } from 'node:fs/promises';
import { contextOf } from '#app/app.ts';
import type { Settings } from '#app/settings.ts';
import { inLang } from '#kit/base/i18n.ts';
import { nobody } from '#kit/context/viewer.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { createLive } from '#kit/live/live.ts';
import { asUtf8 } from '#kit/tables/encoding.ts';
import { type ContourRefusal, importContours } from '#register/observatory/settings/contours.actions.ts';
import { fileStoreOf } from '../adapters.ts';
import type { ExitCode, Io } from '../io.ts';
import { openHome, sayStep } from '../open-home.ts';
import { unreadable } from './table-file.ts';

type Sentence = (at: number, value: string) => string;
const said = (fr: Sentence, en: Sentence) => ({ fr, en });

/** What `totem register contours` says. */
export const contourWords = {
  file: { fr: 'le fichier', en: 'the file' },
  needs: {
    fr: (list: string) =>
      `Il manque : ${list}. Usage : totem register contours FICHIER --source "IGN, ADMIN EXPRESS" --date 2018 --licence "Licence Ouverte"`,
    en: (list: string) =>
      `Missing: ${list}. Usage: totem register contours FILE --source "IGN, ADMIN EXPRESS" --date 2018 --licence "Licence Ouverte"`,
  },
  tooLarge: {
    fr: (file: string) => `${file} dépasse 150 Mo.`,
    en: (file: string) => `${file} is over 150 MB.`,
  },
  imported: {
    fr: (count: number) => `${count} commune${count > 1 ? 's' : ''} placée${count > 1 ? 's' : ''}.`,
    en: (count: number) => `${count} commune${count === 1 ? '' : 's'} placed.`,
  },
  gone: {
    fr: (count: number, codes: string) =>
      `${count} code${count > 1 ? 's' : ''} sans commune aujourd’hui, laissé${count > 1 ? 's' : ''} de côté : ${codes}`,
    en: (count: number, codes: string) =>
      `${count} code${count === 1 ? '' : 's'} of no commune today, left out: ${codes}`,
  },
  others: {
    fr: (count: number) => `… et ${count} autre${count > 1 ? 's' : ''}.`,
    en: (count: number) => `… and ${count} more.`,
  },
  SAME_FILE: said(
    () => 'Ce fichier est déjà importé : rien n’a changé.',
    () => 'This file is already imported: nothing changed.',
  ),
  SOURCE_MISSING: said(
    () => 'La source est vide : elle est à citer partout où ces contours sont dessinés.',
    () => 'The source is empty: it must be quoted wherever these contours are drawn.',
  ),
  DATE_INVALID: said(
    () => 'La date s’écrit 2018, 2018-10 ou 2018-10-16.',
    () => 'The date is written 2018, 2018-10 or 2018-10-16.',
  ),
  NOT_GEOJSON: said(
    () => 'Ce n’est pas un FeatureCollection GeoJSON.',
    () => 'This is not a GeoJSON FeatureCollection.',
  ),
  NO_FEATURE: said(
    () => 'Aucune commune d’aujourd’hui dans ce fichier.',
    () => 'No commune of today in this file.',
  ),
  NO_CODE: said(
    (at) =>
      `Objet ${at} : pas de code INSEE à cinq caractères (propriété « code », « insee », « INSEE_COM »…).`,
    (at) => `Feature ${at}: no five-character INSEE code (property "code", "insee", "INSEE_COM"…).`,
  ),
  BAD_GEOMETRY: said(
    (at, value) => `Objet ${at} (${value}) : ni point, ni polygone lisible.`,
    (at, value) => `Feature ${at} (${value}): neither a point nor a readable polygon.`,
  ),
  NOT_DEGREES: said(
    (at, value) =>
      `Objet ${at} (${value}) : coordonnées hors des degrés. Un fichier en Lambert 93 est à convertir en WGS 84.`,
    (at, value) =>
      `Feature ${at} (${value}): coordinates are not degrees. A file in Lambert 93 must be converted to WGS 84.`,
  ),
  LATITUDE_FIRST: said(
    (at, value) =>
      `Objet ${at} (${value}) : la latitude précède la longitude. GeoJSON écrit la longitude d’abord : inversez-les.`,
    (at, value) =>
      `Feature ${at} (${value}): latitude comes before longitude. GeoJSON puts longitude first: swap them.`,
  ),
  CODE_TWICE: said(
    (at, value) => `Objet ${at} : la commune ${value} est déjà dans le fichier.`,
    (at, value) => `Feature ${at}: commune ${value} is already in the file.`,
  ),
} as const;

export interface ContourCall {
  readonly file: string | null;
  readonly source: string | null;
  readonly date: string | null;
  readonly licence: string | null;
}

/** A whole country of communes, drawn finely, is half of this. */
const bytesMax = 150_000_000;
const faultsShown = 20;

/**
 * `totem register contours FILE --source TEXT [--date D] [--licence TEXT]`: keeps where communes are, from a GeoJSON file. Exit 0,
 * the same file again included; 2 when the call or the file is wrong, every reason said.
 */
export async function registerContours(settings: Settings, io: Io, call: ContourCall): Promise<ExitCode> {
  const w = inLang(contourWords, io.lang);
  const missing = [call.file === null && w.file, call.source === null && '--source'].filter(Boolean);
  if (missing.length > 0) return refused(io, [w.needs(missing.join(', '))]);
  const { file, source } = call as { file: string; source: string };
  const text = await textOf(file).catch((error: unknown) => error as Error);
  if (text instanceof Error) return refused(io, [unreadable(file, text, io.lang)]);
  if (text === null) return refused(io, [w.tooLarge(file)]);
  const home = await openHome(settings, (step) => io.err(sayStep(step, io.lang)));
  try {
    const parts = {
      database: home.database,
      now: wallClock,
      files: fileStoreOf(settings),
      live: createLive(),
    };
    const author = { kind: 'system', id: 'command-line', mandateId: null } as const;
    const ctx = { ...contextOf(parts, nobody), author };
    const done = await importContours(ctx, { text, source, licence: call.licence, published: call.date });
    if (done.ok) {
      const { communes, gone } = done.value;
      if (io.json) io.out(JSON.stringify({ communes, gone }));
      else {
        io.out(w.imported(communes));
        if (gone.length > 0) io.err(w.gone(gone.length, gone.slice(0, faultsShown).join(', ')));
      }
      return 0;
    }
    if (done.refusals.some((one) => one.code === 'SAME_FILE')) {
      io.out(io.json ? JSON.stringify({ communes: 0, gone: [] }) : w.SAME_FILE(0, ''));
      return 0;
    }
    return refused(io, sentences(done.refusals, w));
  } finally {
    await home.close();
  }
}

/** Null when the file is too large. */
async function textOf(file: string): Promise<Buffer | null> {
  if ((await stat(file)).size > bytesMax) return null;
  return asUtf8(await readFile(file));
}

type Said = ReturnType<typeof inLang<typeof contourWords>>;

function sentences(refusals: readonly ContourRefusal[], w: Said): string[] {
  const said = refusals.slice(0, faultsShown).map((one) => w[one.code](one.at ?? 0, one.value ?? ''));
  return refusals.length > faultsShown ? [...said, w.others(refusals.length - faultsShown)] : said;
}

function refused(io: Io, said: readonly string[]): ExitCode {
  if (io.json) io.out(JSON.stringify({ error: 'UNREADABLE_INPUT', message: said.join('\n') }));
  else io.err(said.join('\n'));
  return 2;
}
