import { describe, expect, it } from 'vitest';
import { DEFAULT_JOB } from '../../model/jobs/mapreduce.ts';
import { advancePlayhead, reachedTime } from './player.ts';
import { clampSpeed, nextSpeed, PLAYBACK_SPEEDS, speedOnLoad, speedText } from './speed.ts';

describe('playback', () => {
  it('moves on by wall time times speed, and asks the engine only when something is due', () => {
    expect(advancePlayhead({ shownAt: 100, nextAt: 104, speed: 1 / 20 }, 16)).toEqual({
      shownAt: 100.8,
      needsEngine: false,
    });
    expect(advancePlayhead({ shownAt: 103.5, nextAt: 104, speed: 1 / 20 }, 16)).toMatchObject({ needsEngine: true });
  });

  it('passes long waits faster, and is at the chosen speed again when something happens', () => {
    const head = { nextAt: 1600, speed: 1 / 20 };
    expect(advancePlayhead({ ...head, shownAt: 0 }, 10).shownAt).toBe(5);
    expect(advancePlayhead({ ...head, shownAt: 1350 }, 10).shownAt).toBe(1351);
    expect(advancePlayhead({ ...head, shownAt: 1500 }, 10).shownAt).toBe(1500.5);
  });

  it('does not leap over the time in which the tab was asleep', () => {
    expect(advancePlayhead({ shownAt: 0, nextAt: 1000, speed: 1 }, 60_000)).toEqual({
      shownAt: 50,
      needsEngine: false,
    });
  });

  it('does not go back for a frame that began before playback did', () => {
    expect(advancePlayhead({ shownAt: 0, nextAt: 1000, speed: 1 }, -7).shownAt).toBe(0);
  });

  it('shows as far as a slow engine came, and the instant wanted when it came far enough', () => {
    expect(reachedTime(120.5, { reached: false, tick: 90 })).toBe(90);
    expect(reachedTime(120.5, { reached: true, tick: 120 })).toBe(120.5);
  });
});

describe('speed', () => {
  it('goes from stop to stop and stays at either end', () => {
    for (let i = 1; i < PLAYBACK_SPEEDS.length; i++) {
      expect(nextSpeed(PLAYBACK_SPEEDS[i - 1] ?? 0, false)).toBe(PLAYBACK_SPEEDS[i]);
      expect(nextSpeed(PLAYBACK_SPEEDS[i] ?? 0, true)).toBe(PLAYBACK_SPEEDS[i - 1]);
    }
    expect(nextSpeed(1, true)).toBe(1);
    expect(nextSpeed(1 / 1000, false)).toBe(1 / 1000);
    expect(nextSpeed(1 / 30, true)).toBe(1 / 20);
  });

  it('is the user’s from run to run, but a job begins at one at which its first result comes within ten seconds', () => {
    const [cluster, job] = [{ job: null }, { job: DEFAULT_JOB }];
    expect(speedOnLoad(1 / 100, cluster, cluster)).toBe(1 / 100);
    expect(speedOnLoad(1, job, job)).toBe(1);
    expect(speedOnLoad(1, job, cluster)).toBe(1 / 20);
    const book = 1_300_000;
    const firstMap = book / DEFAULT_JOB.splits / DEFAULT_JOB.speed;
    expect(firstMap / speedOnLoad(1 / 20, cluster, job)).toBeLessThan(10_000);
  });

  it('is brought in from outside, and written as a fraction', () => {
    expect([7, 0, Number.NaN].map(clampSpeed)).toEqual([1, 1 / 1000, 1 / 20]);
    expect([1, 1 / 20, 1 / 1000].map(speedText)).toEqual(['1×', '1/20×', '1/1000×']);
  });
});
