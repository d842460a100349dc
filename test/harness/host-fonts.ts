// The `skip` options of tests that need one of the host's fonts.
import { existsSync } from 'node:fs';

export const withoutNotoCjk = withoutFont('opentype/noto/NotoSansCJK-Regular.ttc', 'fonts-noto-cjk');

function withoutFont(path: string, debianPackage: string): string | false {
  const isHere = !process.env['TOTEM_TEST_NODE_ALONE'] && existsSync(`/usr/share/fonts/${path}`);
  return !isHere && `Debian’s ${debianPackage} is not here`;
}
