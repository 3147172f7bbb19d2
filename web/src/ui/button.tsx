import type { ComponentProps } from 'react';

interface ButtonProps extends Omit<ComponentProps<'button'>, 'className' | 'disabled' | 'onClick'> {
  /** `primary` for the one thing to do next, `plain` for small actions within a text, `round` for an icon. */
  kind?: 'primary' | 'secondary' | 'plain' | 'round';
  isDisabled?: boolean;
  /** A pending button keeps the focus and ignores presses. */
  isPending?: boolean;
  onPress?: () => void;
}

/** A native button: the one of React Aria would add over 10 kB to the first page. */
export function Button({ kind = 'secondary', type = 'button', isDisabled, isPending, onPress, ...props }: ButtonProps) {
  return (
    <button
      {...props}
      className={`button ${kind}`}
      type={isPending ? 'button' : type}
      disabled={isDisabled}
      data-pending={isPending || undefined}
      onClick={() => isPending || onPress?.()}
    />
  );
}
