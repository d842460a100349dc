// The product's style sheet and scripts, for an application that a test creates.
import type { Assets } from '#kit/http/assets.ts';
import { buildAssets } from '#kit/http/build-assets.ts';
import { cachedBuild } from '../../bin/cached-build.mjs';

const built = buildAssets(new URL('../../src/app/client.ts', import.meta.url), cachedBuild);

export const assets: Assets = { ...built, files: new Map(built.files) };
