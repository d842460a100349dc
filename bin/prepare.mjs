// npm runs this after installing a checkout, before packing it, and when installing from a git URL.
import { buildDist } from './current-build.mjs';

await buildDist();
