import { testBackup } from './backup-checks.ts';
import { testUpgrade } from './upgrade-checks.ts';

testUpgrade('99730aa7-example');
testBackup('99730aa7-example', 'embedded');
