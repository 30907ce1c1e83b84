/**
 * Keys and values as people write them, and as messages show them: conversion to the type of a
 * setting, hints for misspelled words, and texts without secrets.
 *
 * <p>May use the keys of {@code config}, and {@code security}. Never {@code file} or {@code check}.
 */
@Internal
package io.synod.runtime.config.text;

import io.synod.api.Internal;
