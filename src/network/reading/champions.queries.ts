// The logos and credentials of a territory's champions. What was settled by an earlier reading is not asked for again.
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { resizeImage } from '#kit/files/images.ts';
import { type Bundle, bundleOf, cohortHolder, credentialsOf } from '#proof/public.ts';
import { logoBytes } from '#register/public.ts';
import type { Champion, Issuer } from '../model/member.rules.ts';
import type { Outline } from '../model/summary.rules.ts';
import { fetchBundle, isValidCredential } from './credentials.queries.ts';
import { attempt, ReadError, type SiteClient } from './site-client.queries.ts';

const logoSide = 160;

/** Where they are read. A failure that may pass is thrown. */
export interface ChampionFiles {
  /** A PNG made by this instance; null for an image that is missing or refused. */
  logo(hash: string): Promise<Buffer | null>;
  bundle(holder: string, number: number): Promise<Bundle | null>;
}

export function remoteFiles(client: SiteClient): ChampionFiles {
  return {
    bundle: (holder, number) => fetchBundle(client, holder, number),
    logo: async (hash) => {
      const answer = await client.get(`/logos/acteurs/${hash}`);
      if (!answer || sha256(answer.body) !== hash) return null;
      const image = await resizeImage(answer.body, { width: logoSide, height: logoSide, format: 'png' });
      if (!image.ok && image.refusals.includes('IMAGE_BUSY')) throw new ReadError('TOO_SLOW');
      return image.ok ? image.value.bytes : null;
    },
  };
}

export function hostedFiles(ctx: Ctx): ChampionFiles {
  return {
    logo: (hash) => logoBytes(ctx, hash),
    bundle: async (holder, number) => {
      const issued = (await credentialsOf(ctx, holder)).find((one) => one.number === number);
      return issued ? bundleOf(ctx, issued) : null;
    },
  };
}

export interface ReadChampions {
  readonly bySlug: ReadonlyMap<string, Champion>;
  /** The new images, by hash. */
  readonly logos: ReadonlyMap<string, Buffer>;
  /** False when a request failed: the next reading then tries the rest. */
  readonly isComplete: boolean;
}

interface Known {
  readonly earlier: ReadonlyMap<string, Champion>;
  readonly issuer: Issuer | null;
  readonly now: Date;
}

export async function readChampions(
  { champions, cohorts: [cohort] }: Outline,
  files: ChampionFiles,
  { earlier, issuer, now }: Known,
): Promise<ReadChampions> {
  const bySlug = new Map<string, Champion>();
  const logos = new Map<string, Buffer>();
  let isComplete = true;
  // After one failure the site is left alone, so a slow one costs a single wait.
  const fetched = async <Value>(read: () => Promise<Value>): Promise<Value | null> => {
    const value = isComplete ? await attempt(read()) : null;
    if (!(value instanceof ReadError)) return value;
    isComplete = false;
    return null;
  };
  const readLogo = async (announced: string): Promise<Champion['logo']> => {
    const png = await files.logo(announced);
    if (png) logos.set(sha256(png), png);
    return { announced, hash: png && sha256(png) };
  };
  for (const { slug, pitch, logo: announced, credential: issued } of champions) {
    const before = earlier.get(slug);
    let logo = before?.logo?.announced === announced ? before.logo : null;
    if (announced) logo ??= await fetched(() => readLogo(announced));
    let credential =
      before?.credential?.isValid && before.credential.sha256 === issued?.sha256 ? before.credential : null;
    if (issued && issuer && cohort)
      credential ??= await fetched(async () => {
        const holder = cohortHolder(cohort.slug, slug);
        const bundle = await files.bundle(holder, issued.number);
        return {
          holder,
          sha256: issued.sha256,
          isValid: await isValidCredential(bundle, holder, issuer, now),
        };
      });
    bySlug.set(slug, { pitch, logo, credential });
  }
  return { bySlug, logos, isComplete };
}
